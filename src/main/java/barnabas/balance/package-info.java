/**
 * Decides which replicas and leaderships move to which brokers, and why. Pure: no Akka, no files, no clock.
 * docs/internals/balancing.md defines the rules.
 */
@NullMarked
package barnabas.balance;

import org.jspecify.annotations.NullMarked;
