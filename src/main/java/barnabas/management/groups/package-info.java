/** Consumer groups, their offsets and their lag on the management port. */
@NullMarked
package barnabas.management.groups;

import org.jspecify.annotations.NullMarked;
