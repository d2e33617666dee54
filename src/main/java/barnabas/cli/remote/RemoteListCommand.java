package barnabas.cli.remote;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.store.ObjectStore;
import barnabas.tier.StoreCatalog;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas remote list}. */
@Command(
        name = "list",
        description = "List the topics in the store, also those that were deleted and those of clusters that are gone.",
        footer = {
            "",
            "Examples:",
            "  barnabas remote list --config conf/node.conf",
            "  barnabas remote list --store /mnt/shared/barnabas"
        })
final class RemoteListCommand extends Subcommand {
    private static final int UNKNOWN_NAMED_MAX = 5;

    /**
     * A topic in JSON. {@code newest} is the time of its newest record, or null. {@code missingOffsets} counts those in
     * gaps. {@code deleted} is the time from which {@code tiering.keep-deleted} counts, or null. The sums are those of
     * the newest histories, and {@code histories} is empty unless a partition has several.
     */
    record Entry(
            String cluster,
            String topic,
            String topicId,
            int partitions,
            long sizeBytes,
            @Nullable String newest,
            long missingOffsets,
            @Nullable String deleted,
            List<ShownHistory> histories) {
        static Entry of(StoreCatalog.Topic topic) {
            List<StoredHistory> all =
                    topic.partitions().stream().map(StoredPartition::newest).toList();
            long newestMs =
                    all.stream().mapToLong(StoredHistory::newestMs).max().orElse(-1);
            return new Entry(
                    topic.clusterId(),
                    topic.name(),
                    topic.id().toString(),
                    all.size(),
                    all.stream().mapToLong(each -> each.log().sizeBytes()).sum(),
                    newestMs < 0 ? null : Instant.ofEpochMilli(newestMs).toString(),
                    all.stream()
                            .flatMap(each -> each.log().gaps(each.logStart(), each.endOffset()).stream())
                            .mapToLong(gap -> gap.to() - gap.from())
                            .sum(),
                    topic.deleted() == null ? null : topic.deleted().toString(),
                    ShownHistory.allOf(topic.partitions()));
        }
    }

    /** The result in JSON. {@code unknown} has the keys of the objects that no broker has written. */
    record Listing(List<Entry> topics, List<String> unknown) {}

    @Mixin
    private final StoreOptions store = new StoreOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    RemoteListCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException {
        StoreCatalog catalog = store.read(null, terminal);
        Listing listing = new Listing(
                catalog.topics().stream().map(Entry::of).toList(),
                catalog.unknown().stream().map(ObjectStore.Listed::key).toList());
        terminal.print(format.of(listing, () -> topics(listing.topics()) + unknown(listing.unknown())));
        return 0;
    }

    private static String topics(List<Entry> topics) {
        var table = new Table(
                "TOPIC", "PARTITIONS", "SIZE", "NEWEST RECORD", "MISSING OFFSETS", "DELETED", "TOPIC ID", "CLUSTER");
        topics.forEach(each -> table.row(
                each.topic(),
                each.partitions(),
                Sizes.rounded(each.sizeBytes()),
                Objects.toString(each.newest(), "-"),
                each.missingOffsets(),
                Objects.toString(each.deleted(), "-"),
                each.topicId(),
                each.cluster()));
        return topics.isEmpty() ? "The store has no topics.\n" : table + histories(topics);
    }

    private static String histories(List<Entry> topics) {
        String lines = topics.stream()
                .map(each -> ShownHistory.describe("In '" + Printable.of(each.topic()) + "', ", each.histories()))
                .collect(Collectors.joining());
        return lines.isEmpty() ? "" : lines + "`barnabas remote restore --history N` chooses a history.\n";
    }

    private static String unknown(List<String> keys) {
        return keys.isEmpty()
                ? ""
                : "Objects that no broker has written: " + keys.size() + ", such as "
                        + Printable.of(String.join(", ", keys.subList(0, Math.min(keys.size(), UNKNOWN_NAMED_MAX))))
                        + "\n";
    }
}
