/** What the brokers know of the store of tiered topics, and of each partition in it. */
@NullMarked
package barnabas.management.tiering;

import org.jspecify.annotations.NullMarked;
