/**
 * The write cache, which gathers small appends in memory and writes them to their segments in large pieces (rules V1 to
 * V7 of {@code docs/internals/replication.md}). Knows nothing of batches.
 */
@NullMarked
package barnabas.log.cache;

import org.jspecify.annotations.NullMarked;
