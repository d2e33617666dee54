/** {@code barnabas topic}: the commands for topics. */
@NullMarked
package barnabas.cli.topic;

import org.jspecify.annotations.NullMarked;
