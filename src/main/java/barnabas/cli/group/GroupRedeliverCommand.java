package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.deadletters.DeadLetterViews.Discarded;
import barnabas.management.deadletters.DeadLetterViews.SentBack;
import barnabas.management.http.PathNames;
import com.fasterxml.jackson.databind.JsonNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas group redeliver}. Kafka's protocol has no request for this, so it uses the management port. */
@Command(
        name = "redeliver",
        description = "Send the failed records and the dead letters of a share group back to it.",
        footer = {
            "",
            "The group's consumers may be running. They get the original records again, which other groups do not.",
            "",
            "Examples:",
            "  barnabas group redeliver workers --dry-run",
            "  barnabas group redeliver workers --max 100",
            "  barnabas group redeliver workers --discard"
        })
final class GroupRedeliverCommand extends Subcommand {
    /** A record is still dead for a moment after its dead letter is written. A full queue stays full for longer. */
    private static final int IDLE_REQUESTS_MAX = 10;

    private static final long PAUSE_MS = 200;

    @Parameters(paramLabel = "GROUP", description = "The name of the share group")
    private String group = "";

    @Option(names = "--max", paramLabel = "N", description = "Send at most so many records back. Default: all")
    private long max = Long.MAX_VALUE;

    @Option(names = "--dry-run", description = "Only show what would be sent back")
    private boolean dryRun;

    @Option(names = "--discard", description = "Forget the failed records for good, and send nothing back")
    private boolean discard;

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    private SentBack total = new SentBack(0, 0, 0, 0);

    GroupRedeliverCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (max < 1) {
            throw CommandFailure.usage("--max must be at least 1.");
        }
        if (discard) {
            return discardFailed();
        }
        request(max);
        boolean isComplete;
        try {
            isComplete = dryRun || sendTheRest();
        } finally {
            terminal.print(format.of(total, this::text));
        }
        if (!isComplete) {
            throw CommandFailure.failed(
                    "The leaders take no more records back now. Run the command again when the group"
                            + " has worked off its open records; `barnabas group lag` shows them.");
        }
        // A later request cannot tell a record that has failed again from one that has not had its turn.
        if (!dryRun && total.remaining() > 0 && total.sent() < max) {
            throw CommandFailure.failed(
                    "Records have failed again meanwhile, and others may not have been sent back yet."
                            + " Run the command again.");
        }
        return 0;
    }

    private int discardFailed() throws Exception {
        JsonNode body = post(max, ",\"discard\":true");
        Discarded result = new Discarded(
                body.path("discarded").asLong(), body.path("remaining").asLong());
        terminal.print(format.of(
                result,
                () -> (dryRun ? "Would discard: " : "Discarded: ") + result.discarded() + ". Remaining: "
                        + result.remaining() + ".\n"));
        if (result.remaining() > 0 && result.discarded() < max) {
            throw CommandFailure.failed("Not all leaders have answered. Run the command again.");
        }
        return 0;
    }

    /** One request works for a few seconds. Returns false if the leaders stop accepting records. */
    private boolean sendTheRest() throws InterruptedException {
        // Records that fail again get new dead letters, so the first response sets the limit.
        long letters = total.sent() + total.gone() + total.remaining();
        int idle = 0;
        while (total.remaining() > 0 && total.sent() < max && total.sent() + total.gone() < letters) {
            if (idle == IDLE_REQUESTS_MAX) {
                return false;
            }
            Thread.sleep(idle == 0 ? 0 : PAUSE_MS);
            SentBack before = total;
            request(Math.min(max - total.sent(), letters - total.sent() - total.gone()));
            boolean hasAdvanced = total.sent() + total.gone() > before.sent() + before.gone()
                    || total.remaining() < before.remaining();
            idle = hasAdvanced ? 0 : idle + 1;
        }
        return true;
    }

    /** @param furtherFields brokers of older versions refuse a field that they do not know */
    private JsonNode post(long most, String furtherFields) throws InterruptedException {
        ManagementAddress.Answer answer = management.post(
                "/api/groups/" + PathNames.encode(group) + "/redeliver",
                "{\"max\":" + most + ",\"dryRun\":" + dryRun + furtherFields + "}");
        if (answer.error() != null) {
            throw CommandFailure.failed(answer.error());
        }
        return answer.body();
    }

    private void request(long most) throws InterruptedException {
        JsonNode body = post(most, "");
        total = new SentBack(
                total.sent() + body.path("sent").asLong(),
                total.gone() + body.path("gone").asLong(),
                body.path("remaining").asLong(),
                total.goneWithCopy() + body.path("goneWithCopy").asLong(),
                total.sentFailed() + body.path("sentFailed").asLong());
    }

    private String text() {
        return (dryRun ? "Would send back: " : "Sent back: ") + total.sent() + ". Deleted from their topics: "
                + total.gone() + ". Remaining: " + total.remaining() + ".\n" + adviceOnCopies();
    }

    private String adviceOnCopies() {
        return total.goneWithCopy() == 0
                ? ""
                : "The dead letters have copies of " + total.goneWithCopy()
                        + " of the deleted records. To produce them again:\n"
                        + "  barnabas consume DEAD_LETTER_TOPIC --partition P --from OFFSET --max N"
                        + " | barnabas produce TOPIC\n";
    }
}
