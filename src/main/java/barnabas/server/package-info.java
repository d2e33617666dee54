/**
 * Assembles, starts and stops one broker. {@link barnabas.server.Node} is the entry point, and
 * {@link barnabas.server.config.NodeConfig} the configuration.
 */
@NullMarked
package barnabas.server;

import org.jspecify.annotations.NullMarked;
