/**
 * The coordinator of consumer groups: carries out what {@code group} decides, and stores it in {@code __consumer_offsets}.
 */
@NullMarked
package barnabas.coordinator.group;

import org.jspecify.annotations.NullMarked;
