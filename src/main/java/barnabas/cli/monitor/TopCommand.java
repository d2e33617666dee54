package barnabas.cli.monitor;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas top}: shows the load of the brokers, updated every second. */
@Command(
        name = "top",
        description = {
            "Show the load of the brokers: CPU (100%% is one processor), heap, bytes per second from and to clients,"
                    + " leaderships and under-replicated partitions; also the topics with the most traffic and"
                    + " the groups with the largest lag.",
            "On a terminal it is refreshed every second until q or Ctrl-C. Otherwise it is printed once after a second."
        },
        footer = {"", "Examples:", "  barnabas top", "  barnabas top --once --management https://log-1.example.org:8558"
        })
public final class TopCommand extends Subcommand {
    private static final long EVERY_MS = 1000;
    private static final String LOAD = "/api/load";

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    @Option(names = "--once", description = "Print one table and end")
    private boolean once;

    public TopCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        LoadSample first = sample();
        if (once || !terminal.outIsTerminal()) {
            TimeUnit.MILLISECONDS.sleep(EVERY_MS);
            TopScreen formatter = new TopScreen(Integer.MAX_VALUE, Integer.MAX_VALUE);
            terminal.print(String.join("\n", formatter.lines(TopFigures.between(first, sample()))) + "\n");
        } else {
            try (LiveScreen screen = LiveScreen.open(terminal)) {
                watch(first, screen);
            }
        }
        return 0;
    }

    private void watch(LoadSample first, LiveScreen screen) throws InterruptedException, IOException {
        LoadSample before = first;
        while (!screen.awaitQuit(EVERY_MS)) {
            LoadSample now = sample();
            List<String> lines = new TopScreen(screen.width(), screen.height()).lines(TopFigures.between(before, now));
            screen.draw(lines);
            before = now;
        }
    }

    private LoadSample sample() throws InterruptedException {
        ManagementAddress.Answer answer = management.get(LOAD);
        if (answer.error() != null) {
            throw CommandFailure.failed("The load of the brokers cannot be shown: " + answer.error());
        }
        return LoadSample.parse(answer.body());
    }
}
