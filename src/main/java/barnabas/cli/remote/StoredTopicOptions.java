package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Terminal;
import barnabas.tier.StoreCatalog;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that choose one topic in a store. */
final class StoredTopicOptions {
    @Parameters(paramLabel = "TOPIC", description = "The name of the topic in the store")
    private String topic = "";

    @Option(
            names = "--topic-id",
            paramLabel = "ID",
            description = "Which one, if the store has several topics of this name")
    private @Nullable String topicId;

    @Mixin
    private final StoreOptions store = new StoreOptions();

    StoreCatalog.Topic read(Terminal terminal) {
        List<StoreCatalog.Topic> found = store.read(topic).topics().stream()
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
        if (chosen.deleted() != null) {
            terminal.err()
                    .println("barnabas: The topic was deleted at " + chosen.deleted()
                            + ". After tiering.keep-deleted, its brokers remove it,"
                            + " and whole partitions can be missing.");
        }
        return chosen;
    }
}
