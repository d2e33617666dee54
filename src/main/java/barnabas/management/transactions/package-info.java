/** Lists, describes and aborts the transactions of all brokers for the management port. */
@NullMarked
package barnabas.management.transactions;

import org.jspecify.annotations.NullMarked;
