/**
 * The coordinator of transactions: carries out what {@code transaction} decides, and stores it in {@code __transaction_state}.
 */
@NullMarked
package barnabas.coordinator.transaction;

import org.jspecify.annotations.NullMarked;
