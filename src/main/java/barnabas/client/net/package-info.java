/**
 * Connections to brokers: frames over Akka's TCP, the negotiation of API versions, requests and their responses,
 * and the cluster's metadata. Everything runs in one {@link barnabas.client.net.Loop}. So there are no locks, and tests
 * can drive the classes directly.
 */
@NullMarked
package barnabas.client.net;

import org.jspecify.annotations.NullMarked;
