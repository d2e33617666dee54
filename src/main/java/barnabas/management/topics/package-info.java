/** Topics and their partitions on the management port. */
@NullMarked
package barnabas.management.topics;

import org.jspecify.annotations.NullMarked;
