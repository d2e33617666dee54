package barnabas.cli.monitor;

import barnabas.cli.common.Ago;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.EventLines;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.events.EventJson;
import barnabas.events.StoredEvent;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas events}: shows past events of the cluster, or new ones as they happen. */
@Command(
        name = "events",
        description = {
            "Show what has happened: elections, leaders, brokers, rebalances, settings, throttles and refusals, each with its"
                    + " cause.",
            "Each broker keeps its own events. Those of all brokers are shown, the oldest first."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas events --since 10m",
            "  barnabas events --topic orders --kind leader-elected,leader-resigned",
            "  barnabas events --by anna",
            "  barnabas events --follow"
        })
public final class EventsCommand extends Subcommand {
    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only events of this topic")
    private @Nullable String topic;

    @Option(names = "--group", paramLabel = "GROUP", description = "Only events of this consumer group")
    private @Nullable String group;

    @Option(names = "--by", paramLabel = "USER", description = "Only the changes and refusals of this user")
    private @Nullable String by;

    @Option(names = "--kind", paramLabel = "KIND", description = "Only events of these kinds, separated by commas")
    private @Nullable String kind;

    @Option(names = "--broker", paramLabel = "N", description = "Only events of this broker")
    private @Nullable Integer broker;

    @Option(
            names = "--since",
            paramLabel = "AGO",
            description = "Only events since: 90s, 10m, 2h, 1d, or 2026-01-31T12:00:00Z")
    private @Nullable String since;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of latest events to show, 1000 at most. Default: 100")
    private int limit;

    @Option(names = "--follow", description = "Show new events as they happen, until Ctrl-C")
    private boolean follow;

    @Mixin
    private final FormatOption format = new FormatOption();

    public EventsCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        EventQuery query = new EventQuery()
                .with("topic", topic)
                .with("group", group)
                .with("user", by)
                .with("kind", kind)
                .with("broker", broker)
                .with("since", since == null ? null : since(since, Instant.now()));
        if (follow) {
            management.follow(query.path("/api/events/stream"), this::print);
            return 0;
        }
        EventQuery.Answer answer = query.with("limit", limit).ask(management);
        for (StoredEvent stored : answer.events()) {
            print(stored);
        }
        String missing = EventQuery.silentWarning(answer.silent());
        if (!missing.isEmpty()) {
            terminal.err().println(missing);
        }
        return 0;
    }

    private void print(String line) throws IOException {
        StoredEvent stored = EventJson.decode(line).orElse(null);
        if (stored != null) {
            print(stored);
        }
    }

    private void print(StoredEvent stored) throws IOException {
        terminal.print(
                format.isJson()
                        ? EventJson.encode(stored) + "\n"
                        : new EventLines(ZoneId.systemDefault()).line(stored));
    }

    /** @throws CommandFailure if the text is neither a time nor a duration */
    static Instant since(String text, Instant now) {
        Duration ago = Ago.parse(text);
        if (ago != null) {
            return now.minus(ago);
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw CommandFailure.usage("--since '" + text
                    + "' is neither how long ago, such as 10m, nor a time, such as 2026-01-31T12:00:00Z.");
        }
    }
}
