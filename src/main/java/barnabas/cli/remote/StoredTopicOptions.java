package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Terminal;
import barnabas.tier.StoreCatalog;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that choose one topic in a store, and one of its histories. */
final class StoredTopicOptions {
    @Parameters(paramLabel = "TOPIC", description = "The name of the topic in the store")
    private String topic = "";

    @Option(
            names = "--topic-id",
            paramLabel = "ID",
            description = "Which one, if the store has several topics of this name")
    private @Nullable String topicId;

    @Option(
            names = "--history",
            paramLabel = "N",
            description =
                    "Which history, if the store has several, as after `barnabas cluster recover`. The oldest is 1."
                            + " A partition with fewer histories contributes its newest one")
    private @Nullable Integer history;

    @Mixin
    private final StoreOptions store = new StoreOptions();

    boolean choosesHistory() {
        return history != null;
    }

    boolean chooses(StoredHistory stored) {
        return history != null && history == stored.number();
    }

    /** The chosen history, or else the newest. */
    StoredHistory historyOf(StoredPartition partition) {
        return history == null ? partition.newest() : partition.history(history);
    }

    StoreCatalog.Topic read(Terminal terminal) {
        List<StoreCatalog.Topic> found = store.read(topic, terminal).topics().stream()
                .filter(each -> each.name().equals(topic)
                        && (topicId == null || each.id().toString().equals(topicId)))
                .toList();
        if (found.size() != 1) {
            throw CommandFailure.failed(
                    found.isEmpty()
                            ? "The store has no topic '" + topic + "'" + (topicId == null ? "" : " with this id")
                                    + ": see `barnabas remote list`."
                            : "The store has " + found.size() + " topics '" + topic
                                    + "': see `barnabas remote list`, and choose one with --topic-id.");
        }
        StoreCatalog.Topic chosen = found.get(0);
        int histories = chosen.partitions().stream()
                .mapToInt(each -> each.histories().size())
                .max()
                .orElse(1);
        if (history != null && (history < 1 || history > histories)) {
            throw CommandFailure.failed("The topic '" + topic + "' has no history " + history + ". Its newest is "
                    + histories + ": see `barnabas remote list`.");
        }
        if (chosen.deleted() != null) {
            terminal.err()
                    .println("barnabas: The topic was deleted at " + chosen.deleted()
                            + ". After tiering.keep-deleted, its brokers remove it,"
                            + " and whole partitions can be missing.");
        }
        return chosen;
    }
}
