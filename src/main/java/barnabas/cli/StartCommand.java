package barnabas.cli;

import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.server.Launcher;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas start}: runs a broker in this process until the process gets a signal to stop. */
@Command(
        name = StartCommand.NAME,
        description = {
            "Start a broker.",
            "Prints `Barnabas started` when it is ready, and stops cleanly on SIGTERM and Ctrl-C. The"
                    + " exit code is 2 when the configuration, a port or the data directory does not allow"
                    + " it to start, and 1 when a later start may succeed."
        },
        footer = {"", "Examples:", "  barnabas start --dev", "  barnabas start --config conf/node.conf"})
final class StartCommand extends Subcommand {
    static final String NAME = "start";

    /**
     * The user must give exactly one of these options. Otherwise, someone who forgets the file would start a broker
     * with its data in the current directory.
     */
    static final class Settings {
        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                required = true,
                description = "The broker's configuration, which overrides the defaults")
        private @Nullable Path config;

        @SuppressWarnings("UnusedVariable") // Its presence is enough.
        @Option(
                names = "--dev",
                required = true,
                description = "Default settings: one broker on the loopback address, with its data in ./barnabas-data")
        private boolean dev;
    }

    @ArgGroup(multiplicity = "1")
    private Settings settings = new Settings();

    StartCommand(Terminal terminal) {
        super(terminal);
    }

    /**
     * Parses the two usual command lines, {@code start --dev} and {@code start --config FILE}. Returns null for all
     * others. Parsing these with picocli would add a tenth of a second to the start.
     */
    static @Nullable StartCommand tryFastParse(Terminal terminal, String... args) {
        StartCommand start = new StartCommand(terminal);
        if (List.of(args).equals(List.of(NAME, "--dev"))) {
            start.settings.dev = true;
            return start;
        }
        if (args.length == 3 && args[0].equals(NAME) && args[1].equals("--config") && !args[2].startsWith("-")) {
            start.settings.config = Path.of(args[2]);
            return start;
        }
        return null;
    }

    @Override
    public Integer call() {
        return Launcher.run(
                settings.config, new PrintStream(terminal.out(), true, StandardCharsets.UTF_8), terminal.err());
    }
}
