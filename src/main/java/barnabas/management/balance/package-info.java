/** The balancer's plan as operators see it, on whichever broker is asked (rule W17). */
@NullMarked
package barnabas.management.balance;

import org.jspecify.annotations.NullMarked;
