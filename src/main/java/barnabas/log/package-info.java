/**
 * The log of each partition: its segments, recovery and compaction. Does not use Akka. Everything that reads or writes
 * files here blocks. Methods that actors may call say that they do not block. Rules such as L8 are those of {@code
 * docs/internals/replication.md}.
 */
@NullMarked
package barnabas.log;

import org.jspecify.annotations.NullMarked;
