/** The commands that send and read records: {@code produce}, {@code consume} and {@code verify}. */
@NullMarked
package barnabas.cli.records;

import org.jspecify.annotations.NullMarked;
