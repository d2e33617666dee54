/**
 * Tiered storage: the remote segments of a partition, and how they are uploaded, read and deleted. {@code
 * docs/internals/tiered-storage.md} has the rules (U). The replica decides when, in {@code partition.Tiering}.
 */
@NullMarked
package barnabas.tier;

import org.jspecify.annotations.NullMarked;
