/**
 * Reads a broker's configuration from its file, the environment and Kafka's properties, checks it, and makes Akka's
 * settings from it.
 */
@NullMarked
package barnabas.server.config;

import org.jspecify.annotations.NullMarked;
