/**
 * Moves leaderships and replicas between brokers: on request, back to their preferred brokers, and when this broker
 * stops.
 */
@NullMarked
package barnabas.broker.balance;

import org.jspecify.annotations.NullMarked;
