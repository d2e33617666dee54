/** The state of the cluster and its brokers, the voters of its metadata, and log levels on the management port. */
@NullMarked
package barnabas.management.cluster;

import org.jspecify.annotations.NullMarked;
