/** {@code barnabas bench}: measures how fast a cluster is for clients on this machine. */
@NullMarked
package barnabas.cli.bench;

import org.jspecify.annotations.NullMarked;
