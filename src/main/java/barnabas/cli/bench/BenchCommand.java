package barnabas.cli.bench;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas bench}: measures how fast the cluster is for clients on this machine. */
@Command(name = "bench", description = "Measure how fast records are sent, read, or sent and read back.")
public final class BenchCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new BenchCommand()
                .with(
                        new BenchProduceCommand(terminal),
                        new BenchConsumeCommand(terminal),
                        new BenchRoundtripCommand(terminal));
    }
}
