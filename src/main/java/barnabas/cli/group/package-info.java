/** {@code barnabas group}: the commands for consumer groups. */
@NullMarked
package barnabas.cli.group;

import org.jspecify.annotations.NullMarked;
