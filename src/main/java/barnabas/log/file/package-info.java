/**
 * Files that survive a power failure and a full disk: atomic replacement, flushes of folders, checksums, locks, and the
 * mark of a damaged folder. Knows nothing of batches. Everything here blocks.
 */
@NullMarked
package barnabas.log.file;

import org.jspecify.annotations.NullMarked;
