/** The events of all brokers on the management port. */
@NullMarked
package barnabas.management.events;

import org.jspecify.annotations.NullMarked;
