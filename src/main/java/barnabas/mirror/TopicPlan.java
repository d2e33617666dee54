package barnabas.mirror;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.ConfigDescriptions;
import barnabas.config.ConfigEntry;
import barnabas.config.TieringRows;
import barnabas.config.TopicConfigs;
import barnabas.metadata.ConfigUpdates;
import barnabas.metadata.HeldCopies;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredSettings;
import barnabas.metadata.NewTopic;
import barnabas.metadata.TieringConfigs;
import barnabas.metadata.TopicImage;
import barnabas.metadata.TopicProblem;
import barnabas.metadata.TopicProblem.Kind;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Compares a mirror's topics with those of its source, and decides on the changes here (rules Y12, Y14). */
public final class TopicPlan {
    private final MetadataImage image;
    private final MirrorImage mirror;
    private final BrokerConfigLayers defaults;
    private final List<ConfigEntry> ownDefaults;
    private final Set<Uuid> goneBefore;
    private final Map<String, MirrorChange> additions = new TreeMap<>();
    private final List<MirrorChange> stops = new ArrayList<>();
    private final List<TopicProblem> problems = new ArrayList<>();
    private final Map<String, MirrorChange> settingChanges = new TreeMap<>();
    private final Set<String> followed = new HashSet<>();
    private final Map<Uuid, String> gone = new HashMap<>();

    /**
     * @param image from BEFORE the source was asked, so that the source was asked for each of its mirrored topics
     * @param defaults the settings of this cluster's brokers
     * @param goneBefore the ids in {@link #gone} of the plan before
     */
    public TopicPlan(
            MetadataImage image,
            MirrorImage mirror,
            BrokerConfigLayers defaults,
            SourceTopics source,
            Set<Uuid> goneBefore) {
        this.image = image;
        this.mirror = mirror;
        this.defaults = defaults;
        this.ownDefaults = ConfigDescriptions.topic(Map.of(), defaults);
        this.goneBefore = goneBefore;
        List<TopicImage> mirrored = image.topicsOf(mirror.name()).stream()
                .filter(TopicImage::isMirrored)
                .toList();
        if (!source.clusterId().equals(mirror.sourceClusterId())) {
            String reason =
                    "the source is the cluster " + source.clusterId() + " now, and was " + mirror.sourceClusterId();
            mirrored.forEach(topic -> stopIfStillGone(topic, reason));
            return;
        }
        mirrored.stream()
                .filter(topic -> !source.refusals().containsKey(topic.name()))
                .forEach(topic -> follow(topic, source.topics().get(topic.name())));
        source.topics().forEach(this::addIfNew);
        source.refusals().forEach((topic, reason) -> {
            if (!hasMoved(topic)) {
                problems.add(new TopicProblem(topic, Kind.REFUSED, reason));
            }
        });
    }

    /** The topics and partitions to create, by the names of the topics. */
    public Map<String, MirrorChange> additions() {
        return additions;
    }

    /** By the names of the topics. */
    public Map<String, MirrorChange> settingChanges() {
        return settingChanges;
    }

    public List<MirrorChange> stops() {
        return stops;
    }

    public List<TopicProblem> problems() {
        return problems;
    }

    /** The mirrored topics that the source still has, with the same ids. */
    public Set<String> followed() {
        return followed;
    }

    /** The mirrored topics that the source does not seem to have any more, with their names. */
    public Map<Uuid, String> gone() {
        return gone;
    }

    private void follow(TopicImage topic, SourceTopics.@Nullable Topic atSource) {
        if (atSource == null) {
            stopIfStillGone(topic, "the source has deleted the topic");
        } else if (!atSource.id().equals(Objects.requireNonNull(topic.origin()).sourceId())) {
            stopIfStillGone(topic, "the source has deleted the topic, and created another one with its name");
        } else {
            if (atSource.partitions() > topic.partitions().size()) {
                additions.put(topic.name(), new MirrorChange.AddPartitions(topic.id(), atSource.partitions()));
            }
            followed.add(topic.name());
            followSettings(topic, atSource);
            noteOwnSettings(topic, atSource);
            if (isTiered(atSource) && !TieringConfigs.isTiered(image, topic)) {
                warn(
                        topic.name(),
                        "it is tiered at the source but not here, so all its records go to the brokers' disks");
            }
        }
    }

    private void followSettings(TopicImage topic, SourceTopics.Topic atSource) {
        Map<String, @Nullable String> changes = settings(topic.name(), atSource, MirroredSettings::isCopied);
        changes.entrySet()
                .removeIf(wanted ->
                        Objects.equals(wanted.getValue(), topic.configs().get(wanted.getKey())));
        Map<String, @Nullable String> taken = HeldCopies.taken(image, topic, changes, defaults);
        changes.keySet().stream()
                .filter(key -> !taken.containsKey(key))
                .forEach(key -> warn(
                        topic.name(),
                        key + "=" + atSource.settings().values().get(key)
                                + " is not copied, because it would delete records of a stopped or paused copy"));
        if (!taken.isEmpty()) {
            settingChanges.put(topic.name(), new MirrorChange.CopySettings(topic.id(), taken));
        }
    }

    /** Names what somebody has set at the source, and what this cluster decides by itself or does not have. */
    private void noteOwnSettings(TopicImage topic, SourceTopics.Topic atSource) {
        SourceSettings theirs = atSource.settings().translated();
        Map<String, String> values = TopicConfigs.normalized(theirs.values());
        for (String key : new TreeSet<>(theirs.changed())) {
            String value = values.get(key);
            if (TopicConfigs.key(key) == null) {
                problems.add(new TopicProblem(
                        topic.name(),
                        Kind.SETTING,
                        key + "=" + value + " is not copied, because this cluster has no such setting"));
            } else if (!MirroredSettings.isCopied(key)) {
                String here = TopicConfigs.normalized(topic.configs()).getOrDefault(key, defaultOf(key));
                if (!here.equals(value)) {
                    warn(
                            topic.name(),
                            key + "=" + value + " is not copied, and is " + (here.isEmpty() ? "not set" : here)
                                    + " here");
                }
            }
        }
        int replicas = topic.partitions().getFirst().replicas().size();
        if (replicas < atSource.replicas()) {
            warn(topic.name(), "it has " + atSource.replicas() + " replicas at the source, and " + replicas + " here");
        }
    }

    private String defaultOf(String key) {
        return ownDefaults.stream()
                .filter(entry -> entry.name().equals(key))
                .map(ConfigEntry::value)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    private void warn(String topic, String reason) {
        problems.add(new TopicProblem(topic, Kind.WARNING, reason));
    }

    /** Whether the topic of this name was promoted, so that it no longer matters what the source allows. */
    private boolean hasMoved(String name) {
        TopicImage here = image.topic(name);
        return image.account(mirror.name()).deletedTopics().contains(name)
                || (here != null
                        && here.origin() != null
                        && here.origin().mirror().equals(mirror.name())
                        && !here.isMirrored());
    }

    private static boolean isTiered(SourceTopics.Topic topic) {
        return Boolean.parseBoolean(topic.settings().values().get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG));
    }

    /** A stop is final, and one broker of the source can have outdated metadata. So it takes two answers in a row. */
    private void stopIfStillGone(TopicImage topic, String reason) {
        gone.put(topic.id(), topic.name());
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            if (goneBefore.contains(topic.id()) && topic.stopOf(partition) == null) {
                stops.add(new MirrorChange.Stop(topic.id(), partition, reason));
            }
        }
    }

    private void addIfNew(String name, SourceTopics.Topic atSource) {
        TopicImage here = image.topic(name);
        if (image.account(mirror.name()).deletedTopics().contains(name)) {
            warn(name, "it is not copied again, because it was deleted here after its planned promotion");
        } else if (here == null) {
            boolean hasStore = defaults.value(TieringRows.HAS_STORE);
            Map<String, String> own = new TreeMap<>();
            settings(
                            name,
                            atSource,
                            key -> MirroredSettings.isCopied(key) || (hasStore && MirroredSettings.isOfTiering(key)))
                    .forEach((key, value) -> own.compute(key, (same, none) -> value));
            NewTopic topic = new NewTopic(name, atSource.partitions(), -1, Map.of(), own);
            additions.put(
                    name, new MirrorChange.AddTopic(mirror.name(), mirror.sourceClusterId(), atSource.id(), topic));
        } else if (here.origin() == null || !here.origin().mirror().equals(mirror.name())) {
            problems.add(new TopicProblem(
                    name, Kind.CONFLICT, "another topic has this name here: delete that one to get the copy"));
        }
    }

    /**
     * The source's effective settings, because a default of this cluster could delete what the source had kept. The value is
     * null where the default will do, which it does not for a setting that is explicit there. A setting whose value is not valid here is left out.
     */
    private Map<String, @Nullable String> settings(
            String topic, SourceTopics.Topic atSource, Predicate<String> isWanted) {
        SourceSettings source = atSource.settings().translated();
        Map<String, String> theirs = TopicConfigs.normalized(source.values());
        Map<String, @Nullable String> wanted = new TreeMap<>();
        for (ConfigEntry ours : ownDefaults) {
            String key = ours.name();
            String value = theirs.get(key);
            if (value == null || !isWanted.test(key)) {
                continue;
            }
            boolean isDefault = value.equals(ours.value())
                    && !MirroredSettings.decidesOnDeletion(key)
                    && !source.explicit().contains(key);
            Outcome valid = isDefault ? Outcome.DONE : validate(Map.of(key, value));
            if (valid.succeeded()) {
                wanted.put(key, isDefault ? null : value);
            } else {
                problems.add(TopicProblem.refusedSetting(topic, valid));
            }
        }
        return wanted;
    }

    private Outcome validate(Map<String, String> setting) {
        Outcome valid = TopicConfigs.validate(setting);
        return valid.succeeded() ? ConfigUpdates.validateLevel(image, setting) : valid;
    }
}
