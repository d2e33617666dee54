package barnabas.metadata;

import barnabas.access.Acls;
import barnabas.access.Users;
import barnabas.config.BrokerConfigLayers;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.quota.Quotas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The cluster's metadata as of some offset of the metadata log. Immutable: a request uses one image from its beginning
 * to its end. Replaying a record gives a new image, which shares everything that has not changed.
 */
public final class MetadataImage {
    /** The image of a broker that has not read the metadata log yet. */
    public static final MetadataImage EMPTY = new MetadataImage(new Draft());

    private final @Nullable String clusterId;
    private final PMap<BrokerId, BrokerImage> brokers;
    private final PMap<String, TopicImage> topicsByName;
    private final PMap<Uuid, TopicImage> topicsById;
    private final PMap<BrokerId, Map<String, String>> brokerConfigs;
    private final Map<String, String> clusterConfigs;
    private final PMap<String, Map<String, String>> groupConfigs;
    private final long nextProducerId;
    private final List<BrokerId> metadataVoters;
    private final int featureLevel;
    private final Users users;
    private final Acls acls;
    private final Quotas quotas;
    private final PMap<String, MirrorImage> mirrors;
    private final PMap<String, StoredAccount> accounts;
    private final ReplicaIndex index;

    private MetadataImage(Draft draft) {
        this.clusterId = draft.clusterId;
        this.brokers = draft.brokers;
        this.topicsByName = draft.topicsByName;
        this.topicsById = draft.topicsById;
        this.brokerConfigs = draft.brokerConfigs;
        this.clusterConfigs = draft.clusterConfigs;
        this.groupConfigs = draft.groupConfigs;
        this.nextProducerId = draft.nextProducerId;
        this.metadataVoters = draft.metadataVoters;
        this.featureLevel = draft.featureLevel;
        this.users = draft.users;
        this.acls = draft.acls;
        this.quotas = draft.quotas;
        this.mirrors = draft.mirrors;
        this.accounts = draft.accounts;
        this.index = draft.index;
    }

    /** The fields of an image that is being built. It begins empty, or as a copy of another image. */
    private static final class Draft {
        private @Nullable String clusterId;
        private PMap<BrokerId, BrokerImage> brokers = HashTreePMap.empty();
        private PMap<String, TopicImage> topicsByName = HashTreePMap.empty();
        private PMap<Uuid, TopicImage> topicsById = HashTreePMap.empty();
        private PMap<BrokerId, Map<String, String>> brokerConfigs = HashTreePMap.empty();
        private Map<String, String> clusterConfigs = Map.of();
        private PMap<String, Map<String, String>> groupConfigs = HashTreePMap.empty();
        private long nextProducerId;
        private List<BrokerId> metadataVoters = List.of();
        private int featureLevel = FeatureLevel.FIRST;
        private Users users = Users.NONE;
        private Acls acls = Acls.NONE;
        private Quotas quotas = Quotas.NONE;
        private PMap<String, MirrorImage> mirrors = HashTreePMap.empty();
        private PMap<String, StoredAccount> accounts = HashTreePMap.empty();
        private ReplicaIndex index = ReplicaIndex.EMPTY;
    }

    /** Returns this image with a change. */
    private MetadataImage with(Consumer<Draft> change) {
        Draft draft = new Draft();
        draft.clusterId = clusterId;
        draft.brokers = brokers;
        draft.topicsByName = topicsByName;
        draft.topicsById = topicsById;
        draft.brokerConfigs = brokerConfigs;
        draft.clusterConfigs = clusterConfigs;
        draft.groupConfigs = groupConfigs;
        draft.nextProducerId = nextProducerId;
        draft.metadataVoters = metadataVoters;
        draft.featureLevel = featureLevel;
        draft.users = users;
        draft.acls = acls;
        draft.quotas = quotas;
        draft.mirrors = mirrors;
        draft.accounts = accounts;
        draft.index = index;
        change.accept(draft);
        return new MetadataImage(draft);
    }

    /** Null until the cluster has been formed. */
    public @Nullable String clusterId() {
        return clusterId;
    }

    public Map<BrokerId, BrokerImage> brokers() {
        return brokers;
    }

    public Map<String, TopicImage> topics() {
        return topicsByName;
    }

    public @Nullable TopicImage topic(String name) {
        return topicsByName.get(name);
    }

    public @Nullable TopicImage topic(Uuid id) {
        return topicsById.get(id);
    }

    /** Null if there is no such topic, or no partition with this number. */
    public @Nullable PartitionImage partition(Uuid topicId, int number) {
        TopicImage topic = topic(topicId);
        return topic == null ? null : topic.partition(number);
    }

    /** The number of partitions of all topics together. */
    public int partitionCount() {
        int count = 0;
        for (TopicImage topic : topicsByName.values()) {
            count += topic.partitions().size();
        }
        return count;
    }

    /** The partitions whose replicas are being moved, in no order. */
    public Set<PartitionId> moving() {
        return index.moving();
    }

    ReplicaIndex index() {
        return index;
    }

    /** What is set for one broker. */
    public Map<String, String> brokerConfigs(BrokerId broker) {
        return brokerConfigs.getOrDefault(broker, Map.of());
    }

    /** The brokers for which something was set. */
    public Set<BrokerId> configuredBrokers() {
        return brokerConfigs.keySet();
    }

    /** What is set for all brokers together. */
    public Map<String, String> clusterConfigs() {
        return clusterConfigs;
    }

    /**
     * The layers of a broker's configuration.
     *
     * @param node the broker's configuration file, by broker key
     */
    public BrokerConfigLayers configLayers(BrokerId broker, Map<String, String> node) {
        return new BrokerConfigLayers(brokerConfigs(broker), clusterConfigs, node);
    }

    /** What is set for one consumer group, whether it exists or not. */
    public Map<String, String> groupConfigs(String group) {
        return groupConfigs.getOrDefault(group, Map.of());
    }

    /** The consumer groups for which something is set. */
    public Set<String> configuredGroups() {
        return groupConfigs.keySet();
    }

    public long nextProducerId() {
        return nextProducerId;
    }

    /**
     * The brokers that are to vote on the metadata itself. Empty while these are the brokers that have formed the
     * cluster (rule M2).
     */
    public List<BrokerId> metadataVoters() {
        return metadataVoters;
    }

    /** The current {@link FeatureLevel}. */
    public int featureLevel() {
        return featureLevel;
    }

    public Users users() {
        return users;
    }

    public Acls acls() {
        return acls;
    }

    public Quotas quotas() {
        return quotas;
    }

    public Map<String, MirrorImage> mirrors() {
        return mirrors;
    }

    /** Empty below {@link FeatureLevel#MIRROR_ACCOUNTS}. */
    public StoredAccount account(String mirror) {
        return accounts.getOrDefault(mirror, StoredAccount.EMPTY);
    }

    /** Whether the cluster has a mirror, or a topic that one has created. */
    public boolean hasCopies() {
        return !mirrors.isEmpty()
                || topicsByName.values().stream()
                        .anyMatch(topic -> topic.partitions().getFirst().firstEpochOfEra() >= Eras.FIRST_MIRRORED);
    }

    /** The topics that a mirror has created, promoted or not, by their names. */
    public List<TopicImage> topicsOf(String mirror) {
        return topicsByName.values().stream()
                .filter(topic ->
                        topic.origin() != null && topic.origin().mirror().equals(mirror))
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
    }

    /** The image after {@code record}. A record about a deleted topic changes nothing. */
    public MetadataImage replay(MetadataRecord record) {
        if (record instanceof MetadataRecord.ClusterFormed formed) {
            return with(draft -> draft.clusterId = formed.clusterId());
        }
        if (record instanceof MetadataRecord.BrokerRegistered r) {
            return withBroker(r.image());
        }
        if (record instanceof MetadataRecord.BrokerRemoved removed) {
            return withoutBroker(removed.id());
        }
        if (record instanceof MetadataRecord.TopicCreated created) {
            TopicImage topic = new TopicImage(
                    created.id(),
                    created.name(),
                    created.partitions(),
                    created.configs(),
                    created.origin(),
                    created.growsTo());
            return withTopic(topic, index.plus(topic, topic.partitions()));
        }
        if (record instanceof MetadataRecord.PartitionsAdded added) {
            TopicImage topic = topicsById.get(added.topicId());
            return topic == null ? this : withPartitions(topic, added.partitions());
        }
        if (record instanceof MetadataRecord.TopicDeleted deleted) {
            TopicImage topic = topicsById.get(deleted.topicId());
            return topic == null ? this : withoutTopic(topic);
        }
        if (record instanceof MetadataRecord.TopicConfigChanged changed) {
            TopicImage topic = topicsById.get(changed.topicId());
            return topic == null
                    ? this
                    : withTopic(topic.withConfigs(merged(topic.configs(), changed.changes())), index);
        }
        if (record instanceof MetadataRecord.BrokerConfigChanged changed) {
            return withBrokerConfig(changed);
        }
        if (record instanceof MetadataRecord.GroupConfigChanged changed) {
            return withGroupConfig(changed);
        }
        if (record instanceof MetadataRecord.ProducerIdsAllocated allocated) {
            return with(draft -> draft.nextProducerId = allocated.nextProducerId());
        }
        if (record instanceof MetadataRecord.PartitionReassigned moved) {
            TopicImage topic = topicsById.get(moved.topicId());
            return topic == null ? this : withReassignment(topic, moved);
        }
        if (record instanceof MetadataRecord.MetadataVotersChosen chosen) {
            return with(draft -> draft.metadataVoters = List.copyOf(chosen.voters()));
        }
        if (record instanceof MetadataRecord.FeatureLevelRaised raised) {
            return with(draft -> draft.featureLevel = raised.level());
        }
        if (record instanceof MetadataRecord.UserCredentialSet set) {
            return withUsers(users.with(set.user(), mechanism(set.mechanism()), set.credential()));
        }
        if (record instanceof MetadataRecord.UserCredentialDeleted deleted) {
            return withUsers(users.without(deleted.user(), mechanism(deleted.mechanism())));
        }
        if (record instanceof MetadataRecord.DecoySecretChosen chosen) {
            return withUsers(users.withDecoySecret(chosen.secret()));
        }
        if (record instanceof MetadataRecord.AclCreated created) {
            return with(draft -> draft.acls = acls.with(created.acl()));
        }
        if (record instanceof MetadataRecord.AclDeleted deleted) {
            return with(draft -> draft.acls = acls.without(deleted.acl()));
        }
        if (record instanceof MetadataRecord.QuotasChanged changed) {
            return with(draft -> draft.quotas = quotas.with(changed.entity(), changed.limits()));
        }
        if (record instanceof MetadataRecord.SnapshotBegun || record instanceof MetadataRecord.SnapshotEnded) {
            return this;
        }
        return replayOfMirror(record);
    }

    private MetadataImage replayOfMirror(MetadataRecord record) {
        return switch (record) {
            case MetadataRecord.MirrorSet(var mirror) ->
                with(draft -> draft.mirrors = mirrors.plus(mirror.name(), mirror));
            case MetadataRecord.MirrorDeleted(var name) ->
                withChanged(topicsOf(name).stream().map(TopicImage::id).toList(), topic -> topic.withOrigin(null))
                        .with(draft -> {
                            draft.mirrors = mirrors.minus(name);
                            draft.accounts = accounts.minus(name);
                        });
            case MetadataRecord.CopyStopped(var topicId, var partition, var reason) ->
                withChanged(List.of(topicId), topic -> topic.withStop(partition, reason));
            case MetadataRecord.EraBegun begun -> withChanged(List.of(begun.topicId()), topic -> topic.withEra(begun));
            case MetadataRecord.TopicsPromoted(var topicIds) -> withChanged(topicIds, TopicImage::promoted);
            case MetadataRecord.SourceContacted(var mirror, var contact) ->
                withAccount(mirror, account -> account.with(contact));
            case MetadataRecord.NotCopiedListed(var mirror, var notCopied) ->
                withAccount(mirror, account -> account.with(notCopied));
            case MetadataRecord.CopyPositionsSeen(var mirror, var topicId, var positions) ->
                withAccount(mirror, account -> account.withPositions(topicId, positions));
            case MetadataRecord.PromotionNoted(var mirror, var topicIds, var promotion) ->
                withAccount(mirror, account -> account.withPromotion(topicIds, promotion));
            case MetadataRecord.PromotedTopicsDeleted(var mirror, var names) ->
                withAccount(mirror, account -> account.withDeleted(names));
            case MetadataRecord.GroupSettingsCopied(var mirror, var group, var settings) ->
                withAccount(mirror, account -> account.withGroupSettings(group, settings));
            default -> throw new IllegalStateException("unknown metadata record=" + record);
        };
    }

    private MetadataImage withAccount(String mirror, UnaryOperator<StoredAccount> change) {
        return with(draft -> draft.accounts = accounts.plus(mirror, change.apply(account(mirror))));
    }

    /** For a change that leaves all replicas where they are. */
    private MetadataImage withChanged(List<Uuid> topicIds, UnaryOperator<TopicImage> change) {
        MetadataImage changed = this;
        for (Uuid id : topicIds) {
            TopicImage topic = topicsById.get(id);
            changed = topic == null ? changed : changed.withTopic(change.apply(topic), index);
        }
        return changed;
    }

    private MetadataImage withPartitions(TopicImage topic, List<PartitionImage> added) {
        List<PartitionImage> partitions = new ArrayList<>(topic.partitions());
        partitions.addAll(added);
        return withTopic(topic.withPartitions(partitions), index.plus(topic, added));
    }

    private MetadataImage withReassignment(TopicImage topic, MetadataRecord.PartitionReassigned moved) {
        PartitionImage before = topic.partition(moved.partition());
        if (before == null) {
            return this;
        }
        PartitionImage after = before.withReassignment(moved);
        return withTopic(
                topic.withPartition(moved.partition(), after),
                index.minus(topic, List.of(before)).plus(topic, List.of(after)));
    }

    static Map<String, String> merged(Map<String, String> configs, Map<String, @Nullable String> changes) {
        Map<String, String> result = new HashMap<>(configs);
        changes.forEach((name, value) -> {
            if (value == null) {
                result.remove(name);
            } else {
                result.put(name, value);
            }
        });
        return Map.copyOf(result);
    }

    private static ScramMechanism mechanism(String name) {
        return ScramMechanism.forMechanismName(name);
    }

    private MetadataImage withUsers(Users changed) {
        return with(draft -> draft.users = changed);
    }

    private MetadataImage withBroker(BrokerImage broker) {
        return with(draft -> draft.brokers = brokers.plus(broker.id(), broker));
    }

    private MetadataImage withoutBroker(BrokerId broker) {
        return with(draft -> {
            draft.brokers = brokers.minus(broker);
            draft.brokerConfigs = brokerConfigs.minus(broker);
            draft.clusterConfigs = merged(clusterConfigs, BalancePolicy.listsWithout(clusterConfigs, broker));
        });
    }

    private MetadataImage withTopic(TopicImage topic, ReplicaIndex changed) {
        return with(draft -> {
            draft.index = changed;
            draft.topicsByName = topicsByName.plus(topic.name(), topic);
            draft.topicsById = topicsById.plus(topic.id(), topic);
        });
    }

    private MetadataImage withoutTopic(TopicImage topic) {
        MirroredTopic origin = topic.origin();
        return (origin == null ? this : withAccount(origin.mirror(), account -> account.without(topic))).with(draft -> {
            draft.topicsByName = topicsByName.minus(topic.name());
            draft.topicsById = topicsById.minus(topic.id());
            draft.index = index.minus(topic, topic.partitions());
        });
    }

    private MetadataImage withBrokerConfig(MetadataRecord.BrokerConfigChanged changed) {
        BrokerId broker = changed.broker();
        if (broker == null) {
            return with(draft -> draft.clusterConfigs = merged(clusterConfigs, changed.changes()));
        }
        return with(draft ->
                draft.brokerConfigs = brokerConfigs.plus(broker, merged(brokerConfigs(broker), changed.changes())));
    }

    private MetadataImage withGroupConfig(MetadataRecord.GroupConfigChanged changed) {
        String group = changed.group();
        Map<String, String> configs = merged(groupConfigs(group), changed.changes());
        return with(draft ->
                draft.groupConfigs = configs.isEmpty() ? groupConfigs.minus(group) : groupConfigs.plus(group, configs));
    }

    /** Whether the partition exists and has more than one replica. */
    public boolean isReplicated(String topic, int partition) {
        TopicImage known = topic(topic);
        PartitionImage assignment = known == null ? null : known.partition(partition);
        return assignment != null && assignment.replicas().size() > 1;
    }
}
