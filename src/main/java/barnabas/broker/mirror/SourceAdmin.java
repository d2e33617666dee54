package barnabas.broker.mirror;

import barnabas.client.net.Security;
import barnabas.metadata.TopicImage;
import barnabas.mirror.Findings;
import barnabas.mirror.SourceGroupSettings;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.SourceSettings;
import barnabas.mirror.SourceTopics;
import barnabas.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Asks a source for its topics, groups and ends, with Kafka's {@code Admin}. It changes nothing there. Thread-safe. */
final class SourceAdmin implements AutoCloseable {
    private static final int TIMEOUT_MS = 10_000;

    /** A partition without a leader must not hold up the rounds. */
    private static final int LOOK_MS = 3_000;

    private final Admin admin;

    /**
     * Blocks.
     *
     * @throws RuntimeException if the settings cannot be used, which {@link #explain} turns into a sentence
     */
    SourceAdmin(Source.Usable source) {
        // Kafka's client asks the OAuth provider too, but reports each of its refusals as "an internal error".
        Security.Login login = source.connection().security().sasl();
        if (login != null) {
            login.proof().toCompletableFuture().join();
        }
        Map<String, Object> settings = new HashMap<>(source.settings());
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, SourceFiles.PAUSE_MAX.toMillis());
        settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        this.admin = Admin.create(settings);
    }

    /**
     * Describes the topics that are selected, and those that are copied already.
     *
     * @param copied are asked for by name, because a list hides a topic that has lost its permission like a deleted one
     */
    CompletionStage<SourceTopics> describe(Predicate<String> selection, Set<String> copied) {
        CompletionStage<String> clusterId = admin.describeCluster().clusterId().toCompletionStage();
        return admin.listTopics().names().toCompletionStage().thenCompose(listed -> {
            Set<String> names = new HashSet<>(copied);
            listed.stream().filter(selection).forEach(names::add);
            return clusterId.thenCompose(id -> describe(id, names));
        });
    }

    private CompletionStage<SourceTopics> describe(String clusterId, Set<String> names) {
        Map<String, KafkaFuture<TopicDescription>> descriptions = admin.describeTopics(
                        names, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues();
        Map<ConfigResource, KafkaFuture<Config>> configs = admin.describeConfigs(
                        names.stream().map(SourceAdmin::resource).toList())
                .values();
        SourceTopics found = new SourceTopics(clusterId, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        CompletableFuture<?>[] all = names.stream()
                .map(name -> {
                    CompletionStage<Config> config =
                            Objects.requireNonNull(configs.get(resource(name))).toCompletionStage();
                    return Objects.requireNonNull(descriptions.get(name))
                            .toCompletionStage()
                            .thenCompose(
                                    topic -> config.handle((settings, failure) -> add(topic, settings, failure, found)))
                            .exceptionally(failure -> addRefusal(name, failure, found))
                            .toCompletableFuture();
                })
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(all).thenApply(done -> found);
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static SourceTopics add(
            TopicDescription topic, @Nullable Config config, @Nullable Throwable failure, SourceTopics found) {
        Set<AclOperation> allowed = topic.authorizedOperations();
        if (allowed != null && !allowed.contains(AclOperation.READ)) {
            found.refusals().put(topic.name(), "the source does not allow READ on it");
        } else if (config == null) {
            Throwable cause = Stages.cause(Objects.requireNonNull(failure));
            found.refusals()
                    .put(
                            topic.name(),
                            cause instanceof AuthorizationException
                                    ? "the source does not allow DESCRIBE_CONFIGS on it"
                                    : "the source does not return its settings: " + cause.getMessage());
        } else if (Uuid.ZERO_UUID.equals(topic.topicId())) {
            found.refusals().put(topic.name(), "it has no topic id at the source");
        } else {
            found.topics()
                    .put(
                            topic.name(),
                            new SourceTopics.Topic(
                                    topic.topicId(),
                                    topic.partitions().size(),
                                    topic.partitions().isEmpty()
                                            ? 0
                                            : topic.partitions()
                                                    .getFirst()
                                                    .replicas()
                                                    .size(),
                                    settings(config, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)));
        }
        return found;
    }

    /** @param own the source of the values that are set for the topic or the group itself */
    static SourceSettings settings(Config config, ConfigEntry.ConfigSource own) {
        SourceSettings settings = new SourceSettings(new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null) {
                settings.values().put(entry.name(), entry.value());
                if (entry.source() == own) {
                    settings.explicit().add(entry.name());
                }
                if (!entry.isDefault()) {
                    settings.changed().add(entry.name());
                }
            }
        }
        return settings;
    }

    private static SourceTopics addRefusal(String topic, Throwable failure, SourceTopics found) {
        Throwable cause = Stages.cause(failure);
        if (!(cause instanceof UnknownTopicOrPartitionException)) {
            found.refusals()
                    .put(
                            topic,
                            cause instanceof AuthorizationException
                                    ? "the source does not allow READ on it"
                                    : "the source does not describe it: " + cause.getMessage());
        }
        return found;
    }

    /** The groups with offsets in these topics. */
    CompletionStage<SourceGroups> groups(Predicate<String> topics) {
        return new GroupsQuery(admin, topics, false).run(false);
    }

    /** The same, with all that a promotion has to know. */
    CompletionStage<SourceGroups> groupsInDetail(Predicate<String> topics) {
        return new GroupsQuery(admin, topics, true).run(true);
    }

    CompletionStage<SourceGroupSettings> groupSettings(SourceGroups groups) {
        return new GroupSettingsQuery(admin).run(groups);
    }

    /**
     * Where these partitions begin and end. One that the source does not name soon is left out, so the stage never fails.
     *
     * @param partitions with the ids that their topics have here
     */
    CompletionStage<List<Findings.SourceEnd>> look(Map<TopicPartition, Uuid> partitions, long nowMs) {
        Function<TopicPartition, CompletionStage<Long>> starts =
                offsets(partitions.keySet(), OffsetSpec.earliest(), LOOK_MS);
        Function<TopicPartition, CompletionStage<Long>> ends =
                offsets(partitions.keySet(), OffsetSpec.latest(), LOOK_MS);
        List<CompletionStage<List<Findings.SourceEnd>>> seen = new ArrayList<>();
        partitions.forEach((partition, topicId) -> seen.add(starts.apply(partition)
                .thenCombine(
                        ends.apply(partition),
                        (start, end) ->
                                List.of(new Findings.SourceEnd(topicId, partition.partition(), start, end, nowMs)))
                .exceptionally(failure -> List.of())));
        return Stages.all(seen)
                .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }

    private Function<TopicPartition, CompletionStage<Long>> offsets(
            Set<TopicPartition> partitions, OffsetSpec wanted, int timeoutMs) {
        ListOffsetsResult result = admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(SourceAdmin::ofKafka, partition -> wanted)),
                new ListOffsetsOptions().timeoutMs(timeoutMs));
        return partition -> result.partitionResult(ofKafka(partition))
                .toCompletionStage()
                .thenApply(ListOffsetsResult.ListOffsetsResultInfo::offset);
    }

    private static org.apache.kafka.common.TopicPartition ofKafka(TopicPartition partition) {
        return new org.apache.kafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    /** The high watermarks of the partitions that these copies have. */
    CompletionStage<Map<TopicPartition, Long>> ends(Collection<TopicImage> topics) {
        Set<TopicPartition> partitions = new HashSet<>();
        topics.forEach(topic ->
                topic.partitions().forEach(each -> partitions.add(new TopicPartition(topic.name(), each.partition()))));
        Function<TopicPartition, CompletionStage<Long>> ends = offsets(partitions, OffsetSpec.latest(), TIMEOUT_MS);
        return Stages.all(partitions.stream()
                        .map(each -> ends.apply(each).thenApply(end -> Map.entry(each, end)))
                        .toList())
                .thenApply(all -> all.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Runs {@code work} with a client of its own. Never blocks. */
    static <T> CompletionStage<T> use(
            Source.Usable source, Executor blocking, Function<SourceAdmin, CompletionStage<T>> work) {
        return CompletableFuture.supplyAsync(() -> new SourceAdmin(source), blocking)
                .thenCompose(admin -> CompletableFuture.completedFuture(admin)
                        .thenCompose(work)
                        .whenCompleteAsync((result, failure) -> admin.close(), blocking));
    }

    /** Why a stage of this class or its constructor has failed. */
    static String explain(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof TimeoutException) {
            return "the source does not answer within " + TIMEOUT_MS / 1000 + " s";
        }
        // Kafka wraps the reason why it cannot create its client.
        boolean isWrapper = cause.getClass().equals(KafkaException.class);
        return "the source cannot be asked: "
                + (isWrapper ? Objects.requireNonNullElse(cause.getCause(), cause) : cause).getMessage();
    }

    /** Blocks. */
    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
