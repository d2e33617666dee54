/**
 * The flush log, which makes the appends to all logs of a broker safe with one flush (rules B1 to B13 of {@code
 * docs/internals/replication.md}). It knows a log only as a {@link barnabas.log.flush.CopiedLog} while the log is open,
 * and as a {@link barnabas.log.flush.ClosedLog} during a replay.
 */
@NullMarked
package barnabas.log.flush;

import org.jspecify.annotations.NullMarked;
