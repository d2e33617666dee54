package barnabas.cli;

import barnabas.cli.access.AclCommand;
import barnabas.cli.access.HashPasswordCommand;
import barnabas.cli.access.QuotaCommand;
import barnabas.cli.access.UserCommand;
import barnabas.cli.bench.BenchCommand;
import barnabas.cli.certs.CertsCommand;
import barnabas.cli.cluster.ClusterCommand;
import barnabas.cli.common.Terminal;
import barnabas.cli.group.GroupCommand;
import barnabas.cli.mirror.MirrorCommand;
import barnabas.cli.monitor.DoctorCommand;
import barnabas.cli.monitor.EventsCommand;
import barnabas.cli.monitor.TopCommand;
import barnabas.cli.monitor.WhyCommand;
import barnabas.cli.records.ConsumeCommand;
import barnabas.cli.records.ProduceCommand;
import barnabas.cli.records.VerifyCommand;
import barnabas.cli.remote.RemoteCommand;
import barnabas.cli.schema.SchemaCommand;
import barnabas.cli.topic.TopicCommand;
import barnabas.cli.transaction.TransactionCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * The commands that talk to brokers. Each is created only if it is needed, because picocli takes as long to inspect all
 * of them as one command takes to run.
 */
final class ClientCommands {
    private final Map<String, Supplier<CommandLine>> factories = new LinkedHashMap<>();

    ClientCommands(Terminal terminal) {
        factories.put("topic", () -> TopicCommand.create(terminal));
        factories.put("group", () -> GroupCommand.create(terminal));
        factories.put("transaction", () -> TransactionCommand.create(terminal));
        factories.put("schema", () -> SchemaCommand.create(terminal));
        factories.put("mirror", () -> MirrorCommand.create(terminal));
        factories.put("cluster", () -> ClusterCommand.create(terminal));
        factories.put("remote", () -> RemoteCommand.create(terminal));
        factories.put("produce", () -> new CommandLine(new ProduceCommand(terminal)));
        factories.put("consume", () -> new CommandLine(new ConsumeCommand(terminal)));
        factories.put("verify", () -> new CommandLine(new VerifyCommand(terminal)));
        factories.put("bench", () -> BenchCommand.create(terminal));
        factories.put("events", () -> new CommandLine(new EventsCommand(terminal)));
        factories.put("why", () -> new CommandLine(new WhyCommand(terminal)));
        factories.put("top", () -> new CommandLine(new TopCommand(terminal)));
        factories.put("doctor", () -> new CommandLine(new DoctorCommand(terminal)));
        factories.put("user", () -> UserCommand.create(terminal));
        factories.put("acl", () -> AclCommand.create(terminal));
        factories.put("quota", () -> QuotaCommand.create(terminal));
        factories.put("certs", () -> CertsCommand.create(terminal));
        factories.put("hash-password", () -> new CommandLine(new HashPasswordCommand(terminal)));
        factories.put("completion", () -> new CommandLine(new CompletionCommand(terminal)));
    }

    /**
     * Adds the command with this name. If there is none, adds all, because the user wants help or has mistyped a name.
     */
    void addTo(CommandLine barnabas, String name) {
        Supplier<CommandLine> one = factories.get(name);
        if (one == null) {
            factories.values().forEach(factory -> barnabas.addSubcommand(factory.get()));
        } else {
            barnabas.addSubcommand(one.get());
        }
    }
}
