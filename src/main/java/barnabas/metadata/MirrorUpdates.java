package barnabas.metadata;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.metadata.MetadataRecord.PartitionsAdded;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.model.Eras;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Decides the changes of mirrors and of their topics. Each change sees what those before it have led to. */
public final class MirrorUpdates {
    /** Each mirror has its own connections and buffers on each broker. */
    static final int MIRRORS_MAX = 20;

    /** Limit for one record, which keeps it far smaller than a batch may be. */
    private static final int TOPICS_PER_RECORD_MAX = 10_000;

    private final Function<MetadataImage, TopicCreation> creations;
    private final Placement placement;
    private final Map<String, String> node;
    private final List<MetadataRecord> records = new ArrayList<>();
    private MetadataImage image;

    /**
     * @param creations decides on new topics for an image
     * @param node the node's configuration file, by broker key
     */
    public MirrorUpdates(
            MetadataImage image,
            Function<MetadataImage, TopicCreation> creations,
            Placement placement,
            Map<String, String> node) {
        this.node = node;
        this.image = image;
        this.creations = creations;
        this.placement = placement;
    }

    /** Must be called only once. The outcomes are in the order of {@code changes}. */
    public Decision<List<Outcome>> decide(List<MirrorChange> changes) {
        Outcome level = FeatureLevelChange.require(image, FeatureLevel.MIRRORS, "A mirror");
        List<Outcome> outcomes = new ArrayList<>(changes.size());
        changes.forEach(change -> outcomes.add(level.succeeded() ? decide(change) : level));
        return new Decision<>(records, outcomes);
    }

    private Outcome decide(MirrorChange change) {
        return switch (change) {
            case MirrorChange.Create create -> create(create.mirror());
            case MirrorChange.Update update -> update(update);
            case MirrorChange.CopySettings copy -> copySettings(copy);
            case MirrorChange.Delete delete -> delete(delete.mirror());
            case MirrorChange.AddTopic add -> addTopic(add);
            case MirrorChange.AddPartitions add -> addPartitions(add);
            case MirrorChange.BeginEra begin -> carryOut(EraChange.decide(image, begin));
            case MirrorChange.OfAccount ofAccount -> carryOut(new AccountUpdates(image, node).decide(ofAccount));
            case MirrorChange.Stop stop -> stop(stop);
            case MirrorChange.Promote promote -> promote(promote);
        };
    }

    private Outcome carryOut(Decision<Outcome> decision) {
        decision.records().forEach(this::add);
        return decision.answer();
    }

    private Outcome create(MirrorImage mirror) {
        Outcome name = MirrorImage.validateName(mirror.name());
        if (!name.succeeded()) {
            return name;
        }
        if (image.mirrors().containsKey(mirror.name())) {
            return Outcome.refused(Errors.DUPLICATE_RESOURCE, "The mirror '" + mirror.name() + "' already exists.");
        }
        if (mirror.sourceClusterId().equals(image.clusterId())) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST,
                    "The source is this cluster. Check bootstrap.servers in " + mirror.name() + ".properties.");
        }
        if (image.mirrors().size() >= MIRRORS_MAX) {
            return Outcome.refused(Errors.POLICY_VIOLATION, "A cluster can have " + MIRRORS_MAX + " mirrors.");
        }
        return add(new MetadataRecord.MirrorSet(mirror));
    }

    private Outcome update(MirrorChange.Update update) {
        MirrorImage before = image.mirrors().get(update.mirror());
        if (before == null) {
            return unknown(update.mirror());
        }
        if (before.promoted()) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST, "The mirror '" + before.name() + "' is promoted, and copies nothing.");
        }
        return add(new MetadataRecord.MirrorSet(new MirrorImage(
                before.name(),
                before.sourceClusterId(),
                Objects.requireNonNullElse(update.topics(), before.topics()),
                Objects.requireNonNullElse(update.exclude(), before.exclude()),
                Objects.requireNonNullElse(update.throttle(), before.throttle()),
                false)));
    }

    /** One value that is refused here must not hold back the others, such as a longer retention. */
    private Outcome copySettings(MirrorChange.CopySettings copy) {
        Outcome together = copySettings(copy.topicId(), copy.changes());
        if (!together.succeeded()) {
            new TreeMap<>(copy.changes())
                    .forEach((key, value) -> copySettings(copy.topicId(), Collections.singletonMap(key, value)));
        }
        return together;
    }

    private Outcome copySettings(Uuid topicId, Map<String, @Nullable String> ofSource) {
        TopicImage topic = image.topic(topicId);
        if (topic == null || !topic.isMirrored()) {
            return Outcome.DONE;
        }
        Outcome valid = TopicConfigs.validate(MetadataImage.merged(topic.configs(), ofSource));
        if (!valid.succeeded()) {
            return valid;
        }
        // The pause or the stop can have come after the round has made its plan.
        Map<String, @Nullable String> changes = HeldCopies.taken(
                image, topic, ofSource, new BrokerConfigLayers(Map.of(), image.clusterConfigs(), node));
        Map<String, String> after = MetadataImage.merged(topic.configs(), changes);
        valid = TieringConfigs.validateTopic(image, topic.name(), topic.configs(), after, node);
        return valid.succeeded() && !after.equals(topic.configs())
                ? add(new MetadataRecord.TopicConfigChanged(topicId, changes))
                : valid;
    }

    /** Rule Y21: nothing could promote a topic that has lost its mirror. */
    private Outcome delete(String mirror) {
        if (!image.mirrors().containsKey(mirror)) {
            return unknown(mirror);
        }
        return image.topicsOf(mirror).stream()
                .filter(TopicImage::isMirrored)
                .findFirst()
                .map(topic -> Outcome.refused(
                        Errors.INVALID_REQUEST,
                        "The mirror's topic '" + topic.name() + "' is not promoted. Promote all topics with `barnabas"
                                + " mirror promote " + mirror
                                + " --force`, and then delete those that you do not need."))
                .orElseGet(() -> add(new MetadataRecord.MirrorDeleted(mirror)));
    }

    private Outcome addTopic(MirrorChange.AddTopic add) {
        MirrorImage mirror = image.mirrors().get(add.mirror());
        if (mirror == null || mirror.promoted() || !mirror.sourceClusterId().equals(add.sourceClusterId())) {
            return Outcome.refused(Errors.INVALID_REQUEST, "The mirror '" + add.mirror() + "' copies no new topics.");
        }
        if (image.account(mirror.name()).deletedTopics().contains(add.topic().name())) {
            return Outcome.DONE; // rule Y21
        }
        Decision<List<CreatedTopic>> decision = creations.apply(image).decide(List.of(add.topic()), false);
        for (MetadataRecord record : decision.records()) {
            TopicCreated created = (TopicCreated) record;
            add(new TopicCreated(
                    created.id(),
                    created.name(),
                    inFirstEra(created.partitions()),
                    created.configs(),
                    new MirroredTopic(mirror.name(), add.sourceId()),
                    created.growsTo()));
        }
        return decision.answer().get(0).outcome();
    }

    private Outcome addPartitions(MirrorChange.AddPartitions add) {
        TopicImage topic = image.topic(add.topicId());
        if (topic == null || !topic.isMirrored() || topic.partitions().size() >= add.totalCount()) {
            return Outcome.DONE;
        }
        Decision<Outcome> decision = new PartitionAddition(image, placement).decideMirrored(topic, add.totalCount());
        for (MetadataRecord record : decision.records()) {
            add(new PartitionsAdded(topic.id(), inFirstEra(((PartitionsAdded) record).partitions())));
        }
        return decision.answer();
    }

    private static List<PartitionImage> inFirstEra(List<PartitionImage> partitions) {
        return partitions.stream()
                .map(partition -> partition.inEra(Eras.FIRST_MIRRORED))
                .toList();
    }

    /** The first reason stays. A stop that a promotion has overtaken changes nothing. */
    private Outcome stop(MirrorChange.Stop stop) {
        TopicImage topic = image.topic(stop.topicId());
        if (topic == null
                || !topic.isMirrored()
                || topic.partition(stop.partition()) == null
                || topic.stopOf(stop.partition()) != null) {
            return Outcome.DONE;
        }
        return add(new MetadataRecord.CopyStopped(stop.topicId(), stop.partition(), NotCopied.cut(stop.reason())));
    }

    private Outcome promote(MirrorChange.Promote promote) {
        MirrorImage mirror = image.mirrors().get(promote.mirror());
        if (mirror == null) {
            return unknown(promote.mirror());
        }
        List<TopicImage> all = image.topicsOf(mirror.name());
        Set<String> named = new TreeSet<>(promote.topics());
        List<Uuid> promoted = all.stream()
                .filter(topic -> topic.isMirrored() && (named.isEmpty() || named.contains(topic.name())))
                .map(TopicImage::id)
                .toList();
        all.forEach(topic -> named.remove(topic.name()));
        if (!named.isEmpty()) {
            return Outcome.refused(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "The mirror '" + mirror.name() + "' has no topic '"
                            + named.iterator().next() + "'. Nothing was promoted.");
        }
        for (int from = 0; from < promoted.size(); from += TOPICS_PER_RECORD_MAX) {
            int to = Math.min(promoted.size(), from + TOPICS_PER_RECORD_MAX);
            if (promote.how() != null && image.featureLevel() >= FeatureLevel.MIRROR_ACCOUNTS) {
                add(new MetadataRecord.PromotionNoted(mirror.name(), promoted.subList(from, to), promote.how()));
            }
            add(new MetadataRecord.TopicsPromoted(promoted.subList(from, to)));
        }
        // AFTER the topics, because nobody copies for a promoted mirror.
        if (promote.topics().isEmpty() && !mirror.promoted()) {
            add(new MetadataRecord.MirrorSet(mirror.asPromoted()));
        }
        return Outcome.DONE;
    }

    private static Outcome unknown(String mirror) {
        return Outcome.refused(Errors.RESOURCE_NOT_FOUND, "There is no mirror '" + mirror + "'.");
    }

    private Outcome add(MetadataRecord record) {
        records.add(record);
        image = image.replay(record);
        return Outcome.DONE;
    }
}
