package barnabas.broker.queue;

import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.GroupConfigs;
import barnabas.config.ShareRows;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.controller.ControllerApi;
import barnabas.metadata.NewTopic;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds the topic for dead letters, checks that it takes them, and creates it if allowed (rule Q28). Thread-safe. */
public final class DeadLetterTopics {
    /** The text for operators is the message. */
    static final class BlockedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BlockedException(String message) {
            super(message, null, false, false);
        }
    }

    /** Where the dead letters of a share partition go. */
    record Target(TopicImage topic, int partition) {
        @Override
        public String toString() {
            return topic.name() + "-" + partition;
        }
    }

    private static final Duration CREATE_TIMEOUT = Duration.ofSeconds(10);

    /** An election is no reason to report blocked dead letters, so a write looks for a leader this many times. */
    private static final int LEADER_LOOKUPS = 60;

    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private static final String ENABLE = ShareRows.TAKES_DEAD_LETTERS.topicName();

    private final BrokerId self;
    private final Map<String, String> node;
    private final MetadataCache metadata;
    private final Leaders leaders;
    private final Supplier<@Nullable ControllerApi> controller;

    /**
     * Creates nothing yet.
     *
     * @param node the node's configuration file, by broker key
     * @param controller null until the broker has registered
     */
    public DeadLetterTopics(
            BrokerId self,
            Map<String, String> node,
            MetadataCache metadata,
            Leaders leaders,
            Supplier<@Nullable ControllerApi> controller) {
        this.self = self;
        this.node = node;
        this.metadata = metadata;
        this.leaders = leaders;
        this.controller = controller;
    }

    /** A partition that has a leader. Throws, or fails with, a {@link BlockedException}. */
    CompletionStage<Target> target(String name, int sourcePartition) {
        BrokerConfigLayers broker = broker();
        // The prefix may have changed since the group's setting was checked.
        String fault = GroupConfigs.deadLetterTopicFault(name, broker);
        if (fault != null) {
            throw new BlockedException("the group's " + fault);
        }
        if (metadata.image().topic(name) != null) {
            return awaitLeader(name, sourcePartition, LEADER_LOOKUPS);
        }
        if (!broker.value(ShareRows.DEAD_LETTER_AUTO_CREATE)) {
            throw new BlockedException("topic '" + name + "' does not exist: create it with " + ENABLE
                    + "=true, or set the brokers' " + ShareRows.DEAD_LETTER_AUTO_CREATE.brokerName() + "=true");
        }
        return create(name).thenCompose(done -> awaitLeader(name, sourcePartition, LEADER_LOOKUPS));
    }

    TopicSettings settings(TopicImage topic) {
        return TopicConfigs.settings(topic.configs(), broker());
    }

    private BrokerConfigLayers broker() {
        return metadata.image().configLayers(self, node);
    }

    private CompletionStage<Void> create(String name) {
        ControllerApi api = controller.get();
        if (api == null) {
            throw new BlockedException("topic '" + name + "' cannot be created while the broker starts");
        }
        return api.createTopics(
                        List.of(new NewTopic(name, -1, -1, Map.of(), Map.of(ENABLE, "true"))), false, CREATE_TIMEOUT)
                .thenAccept(created -> {
                    Outcome outcome = created.get(0).outcome();
                    if (!outcome.succeeded() && outcome.error() != Errors.TOPIC_ALREADY_EXISTS) {
                        throw new BlockedException("topic '" + name + "' cannot be created: " + reason(outcome));
                    }
                });
    }

    static String reason(Outcome outcome) {
        return outcome.error() + ", "
                + Objects.requireNonNullElse(outcome.message(), outcome.error().message());
    }

    private CompletionStage<Target> awaitLeader(String name, int sourcePartition, int lookupsLeft) {
        // If another broker has just created the topic, this one may not know it yet.
        TopicImage topic = metadata.image().topic(name);
        if (topic != null && !Boolean.TRUE.equals(ShareRows.TAKES_DEAD_LETTERS.ofTopic(topic.configs()))) {
            throw new BlockedException("topic '" + name + "' takes no dead letters: set its " + ENABLE + "=true");
        }
        Target target = topic == null
                ? null
                : new Target(topic, sourcePartition % topic.partitions().size());
        if (target != null && leaders.leader(target.topic(), target.partition()) != null) {
            return CompletableFuture.completedFuture(target);
        }
        if (lookupsLeft <= 1) {
            throw new BlockedException("'" + (target == null ? name : target) + "' has no leader");
        }
        return CompletableFuture.runAsync(() -> {}, AFTER_A_PAUSE)
                .thenCompose(later -> awaitLeader(name, sourcePartition, lookupsLeft - 1));
    }
}
