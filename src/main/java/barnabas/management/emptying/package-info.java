/** {@code /api/topics/TOPIC/empty}: deletes the records of a topic, or the first ones of a partition. */
@NullMarked
package barnabas.management.emptying;

import org.jspecify.annotations.NullMarked;
