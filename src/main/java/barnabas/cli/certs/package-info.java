/** {@code barnabas certs}: creates and renews the certificates of a cluster. */
@NullMarked
package barnabas.cli.certs;

import org.jspecify.annotations.NullMarked;
