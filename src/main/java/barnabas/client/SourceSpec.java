package barnabas.client;

import barnabas.client.consume.Subscribed;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the application has said about a source.
 *
 * @param offsets null unless the application stores the offsets itself
 */
record SourceSpec<K, V>(
        ConsumerSettings<K, V> settings,
        Subscription subscription,
        Elements<K, V, ?> elements,
        @Nullable ManualOffsets offsets) {
    /**
     * The callbacks of an application that stores the offsets itself.
     *
     * @param onAssign returns the starting offsets of new partitions, or of some of them
     * @param onRevoke called when partitions are released or lost
     */
    record ManualOffsets(
            Function<Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>> onAssign,
            java.util.function.Consumer<Set<TopicPartition>> onRevoke) {}

    Subscribed subscribed() {
        return Subscriptions.subscribed(subscription);
    }

    SourceSpec<K, V> with(ConsumerSettings<K, V> enriched) {
        return new SourceSpec<>(enriched, subscription, elements, offsets);
    }

    /** @throws ClientException if a setting is invalid, or is missing for this source */
    ConsumerSettings.Resolved resolve(ConsumerSettings<K, V> enriched) {
        ConsumerSettings.Resolved resolved = elements.transactional()
                ? enriched.withProperty(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed")
                        .resolve()
                : enriched.resolve();
        boolean shared = subscribed().isGroupManaged();
        if ((shared || elements.committable()) && !resolved.group().hasGroup()) {
            String what = shared ? "a subscription of topics" : "a source whose offsets are committed";
            throw ClientException.giveUp(
                    "group.id is not set, and " + what + " needs one",
                    new InvalidGroupIdException("group.id is not set"));
        }
        return resolved;
    }
}
