/** {@code barnabas transaction}: the commands for transactions. */
@NullMarked
package barnabas.cli.transaction;

import org.jspecify.annotations.NullMarked;
