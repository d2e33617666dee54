/** Stores of objects for tiered storage: a directory that all brokers see. This package knows nothing of logs. */
@NullMarked
package barnabas.store;

import org.jspecify.annotations.NullMarked;
