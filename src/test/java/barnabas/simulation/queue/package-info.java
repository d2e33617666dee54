/**
 * Simulates one share group: its leaders on three brokers, its coordinator, its consumers and an operator. The leaders
 * and the coordinator use the real rules. The modelled parts are logs, the network and clients.
 *
 * <p>A model with one entry for each offset judges all that the real classes do, and sees only their public methods.
 * docs/internals/queues.md defines its invariants QI1 to QI8.
 */
@NullMarked
package barnabas.simulation.queue;

import org.jspecify.annotations.NullMarked;
