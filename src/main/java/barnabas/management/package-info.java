/**
 * The HTTP port for operators. {@code /api} returns in JSON what this broker knows about the cluster, and accepts
 * changes. {@code /metrics} is for Prometheus, and the console has the pages for people. The port also serves
 * akka-management's routes: members and shards of the Akka cluster, readiness, and Cluster Bootstrap.
 *
 * <p>This package binds the port and combines the routes. Each subject, such as consumer groups, has a package below it.
 */
@NullMarked
package barnabas.management;

import org.jspecify.annotations.NullMarked;
