/** How much this process logs: the levels of its loggers, and a limit on repeated lines. */
@NullMarked
package barnabas.logging;

import org.jspecify.annotations.NullMarked;
