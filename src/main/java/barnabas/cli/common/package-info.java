/** What the commands share: the options and settings with which they connect, their output, and their errors. */
@NullMarked
package barnabas.cli.common;

import org.jspecify.annotations.NullMarked;
