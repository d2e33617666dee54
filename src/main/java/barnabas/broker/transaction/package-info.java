/**
 * Carries the requests between the coordinators of transactions and the leaders of partitions, on whichever brokers
 * they are, and ends transactions that no coordinator knows.
 */
@NullMarked
package barnabas.broker.transaction;

import org.jspecify.annotations.NullMarked;
