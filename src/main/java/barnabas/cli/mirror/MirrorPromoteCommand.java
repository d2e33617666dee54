package barnabas.cli.mirror;

import barnabas.cli.common.Ago;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.Promotion;
import barnabas.management.mirrors.MirrorsApi;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror promote}. */
@Command(
        name = "promote",
        description = {
            "Make the copies ordinary topics, which producers can write to. This is final.",
            "It waits until the applications at the source have stopped, and all records and offsets are copied."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas mirror promote old --dry-run",
            "  barnabas mirror promote old",
            "  barnabas mirror promote old orders payments --force"
        })
final class MirrorPromoteCommand extends Subcommand {
    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    /** A shorter wait is normal, because the source's ends must rest for a second. */
    private static final Duration WAIT_SHOWN_AFTER = Duration.ofSeconds(3);

    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = "TOPIC",
            description = "The topics to promote. Default: all, and the mirror then copies no new ones")
    private List<String> topics = List.of();

    @Option(names = "--dry-run", description = "Only say what the promotion would wait for, and what is not copied")
    private boolean dryRun;

    @Option(names = "--force", description = "Do not ask the source. What was not copied yet is missing here for good")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description = "How long to wait. Default: 60s")
    private String timeout = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    private long begunNanos;
    private Duration limit = Duration.ZERO;

    MirrorPromoteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration given = Ago.parse(timeout);
        if (given == null) {
            throw CommandFailure.usage("--timeout '" + timeout + "' is not a duration, such as 90s or 5m.");
        }
        limit = given;
        begunNanos = System.nanoTime();
        Promotion promotion = promoteWhenReady();
        if (dryRun) {
            terminal.print(format.of(promotion, () -> PromotionText.ofDryRun(promotion, force)));
            return 0;
        }
        terminal.print(format.of(promotion, () -> PromotionText.of(promotion, force)));
        awaitPromotionBatches();
        if (!promotion.failures().isEmpty()) {
            throw CommandFailure.failed("The topics are promoted, but " + PromotionText.inOneLine(promotion.failures())
                    + ". Stop what still uses the source. Then copy its last records, or set its offsets, yourself.");
        }
        if (!format.isJson()) {
            terminal.print(PromotionText.ofSuccess(promotion));
        }
        return 0;
    }

    private boolean hasWaited(Duration time) {
        return Duration.ofNanos(System.nanoTime() - begunNanos).compareTo(time) >= 0;
    }

    private Promotion promoteWhenReady() throws InterruptedException {
        Map<String, Object> fields = new HashMap<>(Map.of("force", force, "dryRun", dryRun));
        if (!topics.isEmpty()) {
            fields.put("topics", topics);
        }
        String request = Format.json(fields);
        boolean hasShownWait = false;
        while (true) {
            ManagementAddress.Answer answer =
                    management.post(MirrorCommand.path(name) + "/promotion", request, MirrorsApi.PROMOTION_MAX);
            if (answer.status() != HttpURLConnection.HTTP_CONFLICT) {
                return answer.as(Promotion.class);
            }
            String waitsFor = PromotionText.inOneLine(answer.body()
                    .path("waitsFor")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList());
            if (hasWaited(limit)) {
                throw CommandFailure.failed("Nothing was promoted within " + timeout + ": " + waitsFor + ".");
            }
            if (!hasShownWait && hasWaited(WAIT_SHOWN_AFTER)) {
                hasShownWait = true;
                terminal.err().println("Waiting: " + waitsFor + ".");
            }
            Thread.sleep(hasShownWait ? 5 * POLL_EVERY.toMillis() : POLL_EVERY.toMillis());
        }
    }

    private void awaitPromotionBatches() throws InterruptedException {
        begunNanos = System.nanoTime();
        while (true) {
            List<String> pending = management.get(MirrorCommand.path(name)).as(Mirror.class).partitions().stream()
                    .filter(partition -> topics.isEmpty() || topics.contains(partition.topic()))
                    .filter(partition -> !partition.state().equals(MirrorViews.PROMOTED))
                    .map(partition -> partition.topic() + "-" + partition.partition())
                    .toList();
            if (pending.isEmpty()) {
                return;
            }
            if (hasWaited(limit)) {
                throw CommandFailure.failed(
                        "The promotion has begun, and goes on by itself. These partitions wait for a majority of their replicas: "
                                + PromotionText.inOneLine(pending) + ".");
            }
            Thread.sleep(POLL_EVERY.toMillis());
        }
    }
}
