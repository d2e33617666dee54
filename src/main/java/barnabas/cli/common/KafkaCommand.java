package barnabas.cli.common;

import picocli.CommandLine.Mixin;

/** A command that talks to brokers in Kafka's protocol. All of them have the same options for that. */
public abstract class KafkaCommand extends Subcommand {
    @Mixin
    protected final ConnectionOptions connection = new ConnectionOptions();

    protected KafkaCommand(Terminal terminal) {
        super(terminal);
    }
}
