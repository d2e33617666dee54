/** {@code barnabas cluster}: shows the brokers, and moves leaderships, replicas and voters between them. */
@NullMarked
package barnabas.cli.cluster;

import org.jspecify.annotations.NullMarked;
