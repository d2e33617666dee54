package barnabas.cli.common;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.RecordLosses;
import barnabas.config.TopicConfigs;
import barnabas.model.InternalTopicNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Asks a Kafka port for what {@link RecordLosses} needs to know about a change of settings. What the brokers do not tell
 * counts as a possible loss. Blocks.
 *
 * @param owner what has the settings
 */
record LossQuery(Admin admin, ConfigResource owner, List<ConfigCommand.Entry> changes) {
    /** A partition without a leader must not hold up the command for long. */
    private static final int OFFSETS_TIMEOUT_MS = 5_000;

    /** A sentence for each loss. */
    List<String> sentences() throws InterruptedException, ExecutionException {
        return switch (owner.type()) {
            case TOPIC -> ofTopic();
            case BROKER -> ofDefaults();
            default -> List.of();
        };
    }

    private List<String> ofTopic() throws InterruptedException, ExecutionException {
        Config config = describe(owner);
        Map<String, String> own = layer(config, ConfigSource.DYNAMIC_TOPIC_CONFIG);
        RecordLosses losses = new RecordLosses(
                TopicConfigs.settings(own, layers(config)), TopicConfigs.settings(changed(own), layers(config)));
        return losses.arePossible()
                ? count(Map.of(owner.name(), losses), sizes()).getOrDefault(owner.name(), List.of())
                : List.of();
    }

    private List<String> ofDefaults() throws InterruptedException, ExecutionException {
        boolean ofAll = owner.name().isEmpty();
        String broker =
                ofAll ? admin.describeCluster().nodes().get().iterator().next().idString() : owner.name();
        BrokerConfigLayers now = layers(describe(new ConfigResource(ConfigResource.Type.BROKER, broker)));
        // What is set for one broker would hide what the others delete.
        BrokerConfigLayers before = ofAll ? new BrokerConfigLayers(Map.of(), now.cluster(), now.node()) : now;
        BrokerConfigLayers after = ofAll
                ? new BrokerConfigLayers(Map.of(), changed(now.cluster()), now.node())
                : new BrokerConfigLayers(changed(now.broker()), now.cluster(), now.node());
        Function<Map<String, String>, RecordLosses> lossesOf =
                own -> new RecordLosses(TopicConfigs.settings(own, before), TopicConfigs.settings(own, after));
        RecordLosses ofPlainTopic = lossesOf.apply(Map.of());
        if (ofPlainTopic.before().equals(ofPlainTopic.after())) {
            return List.of();
        }
        Set<String> names = admin.listTopics().names().get();
        Map<String, Config> visible = describeTopics(names);
        Map<String, RecordLosses> possible = new HashMap<>();
        visible.forEach((topic, config) ->
                possible.put(topic, lossesOf.apply(layer(config, ConfigSource.DYNAMIC_TOPIC_CONFIG))));
        possible.values().removeIf(losses -> !losses.arePossible());
        ReplicaSizes sizes = sizes();
        return RecordLosses.ofDefaults(
                count(possible, sizes), ofPlainTopic.arePossible() && mayHaveOthers(sizes, visible.keySet()));
    }

    /** The sizes name all topics, also those that this user may not describe. */
    private static boolean mayHaveOthers(ReplicaSizes sizes, Set<String> topics) {
        return sizes.byBroker().isEmpty()
                || sizes.largest().keySet().stream()
                        .map(TopicPartition::topic)
                        .anyMatch(topic -> !topics.contains(topic) && !InternalTopicNames.isInternal(topic));
    }

    private SortedMap<String, List<String>> count(Map<String, RecordLosses> byTopic, ReplicaSizes sizes)
            throws InterruptedException {
        Map<String, List<TopicPartition>> partitions = new HashMap<>();
        for (var topic :
                admin.describeTopics(byTopic.keySet()).topicNameValues().entrySet()) {
            known(topic.getValue())
                    .ifPresent(found -> partitions.put(
                            found.name(),
                            found.partitions().stream()
                                    .map(partition -> new TopicPartition(found.name(), partition.partition()))
                                    .toList()));
        }
        List<TopicPartition> all =
                partitions.values().stream().flatMap(List::stream).toList();
        long now = System.currentTimeMillis();
        ListOffsetsResult starts = offsets(all, partition -> OffsetSpec.earliest());
        ListOffsetsResult ends = offsets(all, partition -> OffsetSpec.latest());
        ListOffsetsResult kept = offsets(
                all,
                partition -> Optional.ofNullable(byTopic.get(partition.topic()))
                        .map(losses -> losses.keptFromMs(now))
                        .map(OffsetSpec::forTimestamp)
                        .orElse(OffsetSpec.earliest()));
        Map<TopicPartition, Long> bytes = sizes.largest();
        SortedMap<String, List<String>> sentences = new TreeMap<>();
        for (Map.Entry<String, RecordLosses> topic : byTopic.entrySet()) {
            List<TopicPartition> asked = partitions.getOrDefault(topic.getKey(), List.of());
            List<RecordLosses.Partition> told = new ArrayList<>();
            for (TopicPartition partition : asked) {
                Long start = offset(starts, partition);
                Long end = offset(ends, partition);
                Long firstKept = offset(kept, partition);
                if (start != null && end != null && firstKept != null) {
                    told.add(new RecordLosses.Partition(
                            start, firstKept < 0 ? end : firstKept, end, bytes.get(partition)));
                }
            }
            // A topic that cannot be described has at least one partition.
            sentences.put(topic.getKey(), topic.getValue().describe(told, Math.max(1, asked.size()) - told.size()));
        }
        return sentences;
    }

    private ListOffsetsResult offsets(List<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> which) {
        return admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(partition -> partition, which)),
                new ListOffsetsOptions().timeoutMs(OFFSETS_TIMEOUT_MS));
    }

    private static @Nullable Long offset(ListOffsetsResult offsets, TopicPartition partition)
            throws InterruptedException {
        return known(offsets.partitionResult(partition))
                .map(found -> found.offset())
                .orElse(null);
    }

    private ReplicaSizes sizes() throws InterruptedException, ExecutionException {
        return ReplicaSizes.read(admin, admin.describeCluster().nodes().get());
    }

    private Config describe(ConfigResource resource) throws InterruptedException, ExecutionException {
        return admin.describeConfigs(List.of(resource), withLayers())
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private Map<String, Config> describeTopics(Set<String> names) throws InterruptedException {
        List<ConfigResource> topics = names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        Map<String, Config> configs = new HashMap<>();
        for (var topic : admin.describeConfigs(topics, withLayers()).values().entrySet()) {
            known(topic.getValue())
                    .ifPresent(config -> configs.put(topic.getKey().name(), config));
        }
        return configs;
    }

    private static DescribeConfigsOptions withLayers() {
        return new DescribeConfigsOptions().includeSynonyms(true);
    }

    private static <T> Optional<T> known(Future<T> answer) throws InterruptedException {
        try {
            return Optional.of(answer.get());
        } catch (ExecutionException refusedOrLate) {
            return Optional.empty();
        }
    }

    private static BrokerConfigLayers layers(Config config) {
        return new BrokerConfigLayers(
                layer(config, ConfigSource.DYNAMIC_BROKER_CONFIG),
                layer(config, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG),
                layer(config, ConfigSource.STATIC_BROKER_CONFIG));
    }

    private static Map<String, String> layer(Config config, ConfigSource source) {
        return config.entries().stream()
                .flatMap(entry -> entry.synonyms().stream())
                .filter(synonym -> synonym.source() == source && synonym.value() != null)
                .collect(Collectors.toMap(ConfigSynonym::name, ConfigSynonym::value, (first, same) -> first));
    }

    private Map<String, String> changed(Map<String, String> layer) {
        Map<String, String> after = new HashMap<>(layer);
        changes.forEach(change -> after.compute(change.name(), (name, former) -> change.value()));
        return after;
    }
}
