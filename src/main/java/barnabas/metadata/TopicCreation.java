package barnabas.metadata;

import barnabas.config.TopicConfigs;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides a CreateTopics request. Each topic is created or refused independently of the others. The errors are Kafka's,
 * and so is the order of the checks: name, existence, configuration, partitions and replicas.
 */
public final class TopicCreation {
    /** Limit on the new partitions in one request, as in Kafka. */
    public static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

    /** Limit on the partitions in a cluster. */
    public static final int PARTITIONS_PER_CLUSTER_MAX = 200_000;

    private final MetadataImage image;
    private final TopicDefaults defaults;
    private final Map<String, String> node;
    private final Supplier<Uuid> ids;
    private final ReplicaPlacer placer;
    private final ReplicaLimits limits;
    private final Assignments assignments;
    private final TopicNames names;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final int existingPartitions;
    private int createdPartitions;
    /** Also those that were refused afterwards, because they have cost the controller as much. */
    private int placedPartitions;

    /**
     * @param ids creates the ids of new topics
     * @param placement how brokers are chosen for new replicas
     * @param node the node's configuration file, by broker key
     */
    public TopicCreation(
            MetadataImage image,
            TopicDefaults defaults,
            Supplier<Uuid> ids,
            Placement placement,
            Map<String, String> node) {
        this.node = node;
        this.image = image;
        this.defaults = defaults;
        this.ids = ids;
        this.placer = new ReplicaPlacer(image, placement);
        this.limits = new ReplicaLimits(image, placement);
        this.assignments = new Assignments(image);
        this.existingPartitions = image.partitionCount();
        this.names = new TopicNames(image.topics().keySet());
    }

    /**
     * Must be called only once. The results are in the order of {@code topics}. With {@code validateOnly} there are no
     * records.
     */
    public Decision<List<CreatedTopic>> decide(List<NewTopic> topics, boolean validateOnly) {
        Map<String, Long> timesNamed =
                topics.stream().collect(Collectors.groupingBy(NewTopic::name, Collectors.counting()));
        List<CreatedTopic> results = new ArrayList<>(topics.size());
        for (NewTopic topic : topics) {
            results.add(
                    timesNamed.getOrDefault(topic.name(), 0L) > 1
                            ? refused(topic, Errors.INVALID_REQUEST, "The request names this topic more than once.")
                            : createForClient(topic, validateOnly));
        }
        return new Decision<>(validateOnly ? List.of() : records, results);
    }

    /** Creates the topic of the schema registry, unless it exists. Call either this or {@link #decide}, and only once. */
    public Decision<Outcome> decideSchemaTopic() {
        Outcome level = FeatureLevelChange.require(image, FeatureLevel.SCHEMAS, "The schema registry");
        if (!level.succeeded() || image.topic(InternalTopicNames.SCHEMAS) != null) {
            return Decision.withoutRecords(level);
        }
        Outcome created = create(SchemaTopic.toCreate(image), false).outcome();
        return new Decision<>(records, created);
    }

    private CreatedTopic createForClient(NewTopic topic, boolean validateOnly) {
        // A name that differs only in dots would collide with the registry's topic, and prevent its creation.
        return Topic.unifyCollisionChars(topic.name()).equals(InternalTopicNames.SCHEMAS)
                ? CreatedTopic.refused(topic.name(), SchemaTopic.refusal("create"))
                : create(topic, validateOnly);
    }

    private CreatedTopic create(NewTopic topic, boolean validateOnly) {
        Outcome name = names.validate(topic.name());
        if (!name.succeeded()) {
            return CreatedTopic.refused(topic.name(), name);
        }
        if (image.topic(topic.name()) != null) {
            return refused(topic, Errors.TOPIC_ALREADY_EXISTS, "Topic '" + topic.name() + "' already exists.");
        }
        Outcome configs = TopicConfigs.validate(topic.configs());
        configs = configs.succeeded()
                ? TieringConfigs.validateTopic(image, topic.name(), Map.of(), topic.configs(), node)
                : configs;
        configs = configs.succeeded() ? ConfigUpdates.validateLevel(image, topic.configs()) : configs;
        configs = configs.succeeded() ? BalancerConfigs.validateOfTopic(image, topic.configs()) : configs;
        configs =
                configs.succeeded() ? InternalTopics.validateCompacted(image, topic.name(), topic.configs()) : configs;
        if (!configs.succeeded()) {
            return CreatedTopic.refused(topic.name(), configs);
        }
        Outcome shape = topic.assignment().isEmpty() ? validateCounts(topic) : validateAssignment(topic);
        if (!shape.succeeded()) {
            return CreatedTopic.refused(topic.name(), shape);
        }
        Outcome withinLimit = validatePartitionLimit(partitions(topic));
        if (withinLimit.succeeded() && topic.assignment().isEmpty()) {
            int replicas = replicationFactor(topic);
            withinLimit = limits.validateRoom(topic.name(), partitions(topic), replicas, placer.candidates(replicas));
        }
        if (!withinLimit.succeeded()) {
            return CreatedTopic.refused(topic.name(), withinLimit);
        }
        placedPartitions += partitions(topic);
        List<PartitionImage> partitions = topic.assignment().isEmpty()
                ? placer.place(List.of(), partitions(topic), replicationFactor(topic))
                : placer.assign(0, List.copyOf(new TreeMap<>(topic.assignment()).values()));
        Outcome reserved = limits.reserve(topic.name(), partitions);
        if (!reserved.succeeded()) {
            return CreatedTopic.refused(topic.name(), reserved);
        }
        return accept(topic, partitions, validateOnly ? Uuid.ZERO_UUID : ids.get());
    }

    private CreatedTopic accept(NewTopic topic, List<PartitionImage> partitions, Uuid id) {
        names.add(topic.name());
        createdPartitions += partitions.size();
        int replicationFactor = partitions.get(0).replicas().size();
        boolean grows = topic.assignment().isEmpty()
                && topic.replicationFactor() == -1
                && replicationFactor < defaults.replicationFactor()
                && image.featureLevel() >= FeatureLevel.GROWING_TOPICS;
        records.add(new TopicCreated(
                id, topic.name(), partitions, topic.configs(), null, grows ? defaults.replicationFactor() : 0));
        return new CreatedTopic(topic.name(), Outcome.DONE, id, partitions.size(), replicationFactor, topic.configs());
    }

    private Outcome validateCounts(NewTopic topic) {
        if (topic.replicationFactor() < -1 || topic.replicationFactor() == 0) {
            return Outcome.refused(
                    Errors.INVALID_REPLICATION_FACTOR, "A topic needs at least one replica; -1 chooses the default.");
        }
        if (topic.partitions() < -1 || topic.partitions() == 0) {
            return Outcome.refused(
                    Errors.INVALID_PARTITIONS, "A topic needs at least one partition; -1 chooses the default.");
        }
        return placer.validate(replicationFactor(topic));
    }

    private Outcome validateAssignment(NewTopic topic) {
        if (topic.replicationFactor() != -1) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST, "With an assignment of replicas, the replication factor must be -1.");
        }
        if (topic.partitions() != -1) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST, "With an assignment of replicas, the number of partitions must be -1.");
        }
        Map<Integer, List<BrokerId>> assignment = topic.assignment();
        List<BrokerId> first = assignment.get(0);
        if (first == null || !IntStream.range(0, assignment.size()).allMatch(assignment::containsKey)) {
            return Outcome.refused(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The assignment must number the partitions from 0 on, without gaps.");
        }
        return assignments.validateNew(assignment.values(), first.size());
    }

    private Outcome validatePartitionLimit(int partitions) {
        if (partitions > PARTITIONS_PER_REQUEST_MAX - placedPartitions) {
            return Outcome.refused(
                    Errors.POLICY_VIOLATION,
                    "One request can create at most " + PARTITIONS_PER_REQUEST_MAX + " partitions.");
        }
        if (partitions > PARTITIONS_PER_CLUSTER_MAX - createdPartitions - existingPartitions) {
            return Outcome.refused(
                    Errors.POLICY_VIOLATION,
                    "The cluster has " + existingPartitions + " partitions; at most " + PARTITIONS_PER_CLUSTER_MAX
                            + " are possible.");
        }
        return Outcome.DONE;
    }

    private int partitions(NewTopic topic) {
        if (!topic.assignment().isEmpty()) {
            return topic.assignment().size();
        }
        return topic.partitions() == -1 ? defaults.partitions() : topic.partitions();
    }

    private int replicationFactor(NewTopic topic) {
        return topic.replicationFactor() == -1 ? defaults.replicationFactor(image) : topic.replicationFactor();
    }

    private static CreatedTopic refused(NewTopic topic, Errors error, String message) {
        return CreatedTopic.refused(topic.name(), Outcome.refused(error, message));
    }
}
