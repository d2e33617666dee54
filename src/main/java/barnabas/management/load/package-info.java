/** The load and the traffic of all brokers on the management port. */
@NullMarked
package barnabas.management.load;

import org.jspecify.annotations.NullMarked;
