/**
 * Forms the Akka cluster of brokers: finds other brokers, agrees with them on who begins a cluster, joins it, and
 * removes members that are dead. It also accepts the connections of Akka's remoting.
 */
@NullMarked
package barnabas.cluster;

import org.jspecify.annotations.NullMarked;
