/** Reads the files and texts that people give to a broker or a command, and says why one cannot be read. */
@NullMarked
package barnabas.input;

import org.jspecify.annotations.NullMarked;
