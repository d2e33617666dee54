/**
 * The {@code barnabas} command, with one package for each family of subcommands, similar to {@code rpk}. Most client commands work
 * with any broker that speaks the Kafka protocol. They send and read records with the Akka Streams client, and use
 * kafka-clients' Admin for everything else. Some use the HTTP API of the management port. {@code start} runs a broker.
 * The exit code is 0 for success, 1 for a failure, and 2 for a wrong command line or configuration.
 */
@NullMarked
package barnabas.cli;

import org.jspecify.annotations.NullMarked;
