package barnabas.metadata;

import barnabas.access.Acl;
import barnabas.model.BrokerId;
import barnabas.model.Secret;
import barnabas.quota.QuotaEntity;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * One committed change of the cluster's metadata. The names are in the past tense. {@link MetadataImage#replay} applies
 * the records.
 */
public sealed interface MetadataRecord {
    /** The first record of a new metadata log. It gives the cluster its id. */
    record ClusterFormed(String clusterId) implements MetadataRecord {}

    /**
     * A broker has registered with its address.
     *
     * @param listeners see {@link BrokerImage}. Records of older versions have none
     */
    record BrokerRegistered(
            BrokerId id,
            long incarnation,
            Uuid directory,
            String host,
            int port,
            @Nullable String rack,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, BrokerImage.Place> listeners)
            implements MetadataRecord {
        public BrokerRegistered {
            listeners = listeners == null ? Map.of() : Map.copyOf(listeners);
        }

        public BrokerRegistered(
                BrokerId id, long incarnation, Uuid directory, String host, int port, @Nullable String rack) {
            this(id, incarnation, directory, host, port, rack, Map.of());
        }

        static BrokerRegistered of(BrokerImage broker) {
            return new BrokerRegistered(
                    broker.id(),
                    broker.incarnation(),
                    broker.directory(),
                    broker.host(),
                    broker.port(),
                    broker.rack(),
                    broker.listeners());
        }

        BrokerImage image() {
            return new BrokerImage(id, incarnation, directory, host, port, rack, listeners);
        }
    }

    /** The cluster has forgotten a broker, with its settings and its places in the balancer's lists (rule W10). */
    record BrokerRemoved(BrokerId id) implements MetadataRecord {}

    /** A topic was created with all its partitions. {@link TopicImage} describes the fields. */
    record TopicCreated(
            Uuid id,
            String name,
            List<PartitionImage> partitions,
            Map<String, String> configs,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MirroredTopic origin,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int growsTo)
            implements MetadataRecord {
        /** A topic that no mirror has created. */
        public TopicCreated(Uuid id, String name, List<PartitionImage> partitions, Map<String, String> configs) {
            this(id, name, partitions, configs, null, 0);
        }
    }

    record PartitionsAdded(Uuid topicId, List<PartitionImage> partitions) implements MetadataRecord {}

    /**
     * The replicas of a partition are to move, or have completed their move (rule M4). The fields are those of
     * {@link PartitionImage}. A broker that is no longer in {@code replicas} deletes its replica.
     */
    record PartitionReassigned(
            Uuid topicId,
            int partition,
            List<BrokerId> replicas,
            List<BrokerId> adding,
            List<BrokerId> removing,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MoveReason reason,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean manual,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BrokerId> placement)
            implements MetadataRecord {
        public PartitionReassigned {
            placement = placement == null ? List.of() : List.copyOf(placement);
        }

        /** A record without the fields of feature levels 3 and 4. */
        public PartitionReassigned(
                Uuid topicId, int partition, List<BrokerId> replicas, List<BrokerId> adding, List<BrokerId> removing) {
            this(topicId, partition, replicas, adding, removing, null, false, List.of());
        }
    }

    record TopicDeleted(Uuid topicId) implements MetadataRecord {}

    /** Settings of a topic have changed. A null value returns a setting to its default. */
    record TopicConfigChanged(Uuid topicId, Map<String, @Nullable String> changes) implements MetadataRecord {}

    /**
     * Settings of a broker have changed, or without a broker those of all brokers. A null value removes the setting.
     */
    record BrokerConfigChanged(@Nullable BrokerId broker, Map<String, @Nullable String> changes)
            implements MetadataRecord {}

    /** Settings of a consumer group have changed. A null value removes the setting. The group need not exist. */
    record GroupConfigChanged(String group, Map<String, @Nullable String> changes) implements MetadataRecord {}

    /** All producer ids below {@code nextProducerId} are taken (KIP-730: a broker gets a block at a time). */
    record ProducerIdsAllocated(BrokerId broker, long nextProducerId) implements MetadataRecord {}

    /**
     * A snapshot begins: the records that follow describe the image at this place, see {@link ImageRecords}. Changes
     * nothing by itself.
     */
    record SnapshotBegun() implements MetadataRecord {}

    /** The snapshot has ended, and had {@code records} records. Changes nothing by itself. */
    record SnapshotEnded(int records) implements MetadataRecord {}

    /** From here on, brokers may send and store what {@code level} of {@link barnabas.model.FeatureLevel} permits. */
    record FeatureLevelRaised(int level) implements MetadataRecord {}

    /**
     * A user has a new credential, for one mechanism such as {@code SCRAM-SHA-512}.
     *
     * @param credential see {@link barnabas.access.Credentials#write}
     */
    record UserCredentialSet(String user, String mechanism, Secret credential) implements MetadataRecord {}

    record UserCredentialDeleted(String user, String mechanism) implements MetadataRecord {}

    /** See {@link barnabas.access.Users#decoySecret}. */
    record DecoySecretChosen(Secret secret) implements MetadataRecord {}

    record AclCreated(Acl acl) implements MetadataRecord {}

    record AclDeleted(Acl acl) implements MetadataRecord {}

    /** Quotas have changed. The fields are those of {@link AccessChange.SetQuotas}. */
    record QuotasChanged(QuotaEntity entity, Map<String, @Nullable Double> limits) implements MetadataRecord {}

    /**
     * From here on, these brokers are to be the voters of the metadata log, instead of those that have formed the
     * cluster (rules M2, M4).
     */
    record MetadataVotersChosen(List<BrokerId> voters) implements MetadataRecord {}

    /** A mirror was created or changed. */
    record MirrorSet(MirrorImage mirror) implements MetadataRecord {}

    /** A mirror was deleted. Its topics, which are all promoted, no longer name it. */
    record MirrorDeleted(String name) implements MetadataRecord {}

    /** A mirror does not copy this partition any more (rule Y12). */
    record CopyStopped(Uuid topicId, int partition, String reason) implements MetadataRecord {}

    /** A mirrored partition has other voters from this epoch on (rule Y5). */
    record EraBegun(Uuid topicId, int partition, int firstEpoch, List<PartitionImage.Founder> voters)
            implements MetadataRecord {}

    /** The last era of all partitions of these topics has begun (rule Y17). */
    record TopicsPromoted(List<Uuid> topicIds) implements MetadataRecord {}

    // The records from here on change the StoredAccount of a mirror (rule Y25).

    record SourceContacted(String mirror, SourceContact contact) implements MetadataRecord {}

    record NotCopiedListed(String mirror, NotCopied notCopied) implements MetadataRecord {}

    /** These replace the positions of the same partitions. */
    record CopyPositionsSeen(String mirror, Uuid topicId, List<CopyPosition> positions) implements MetadataRecord {}

    /** Precedes {@link TopicsPromoted}. */
    record PromotionNoted(String mirror, List<Uuid> topicIds, Promotion promotion) implements MetadataRecord {}

    /** Only snapshots have this record. In the log, it follows from {@link PromotionNoted} and {@link TopicDeleted}. */
    record PromotedTopicsDeleted(String mirror, List<String> names) implements MetadataRecord {}

    /** These are all settings of the group that the mirror has set (rule Y26). */
    record GroupSettingsCopied(String mirror, String group, Map<String, String> settings) implements MetadataRecord {}
}
