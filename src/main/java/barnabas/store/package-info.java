/** Stores of objects for tiered storage: a shared directory, or a bucket. This package knows nothing of logs. */
@NullMarked
package barnabas.store;

import org.jspecify.annotations.NullMarked;
