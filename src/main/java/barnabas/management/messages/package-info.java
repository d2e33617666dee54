/** Reads and writes the records of topics for the management port. */
@NullMarked
package barnabas.management.messages;

import org.jspecify.annotations.NullMarked;
