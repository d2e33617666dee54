package barnabas.metadata;

import barnabas.access.Credentials;
import barnabas.access.Users;
import barnabas.metadata.MetadataRecord.AclCreated;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.ClusterFormed;
import barnabas.metadata.MetadataRecord.DecoySecretChosen;
import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.metadata.MetadataRecord.PartitionsAdded;
import barnabas.metadata.MetadataRecord.ProducerIdsAllocated;
import barnabas.metadata.MetadataRecord.QuotasChanged;
import barnabas.metadata.MetadataRecord.SnapshotBegun;
import barnabas.metadata.MetadataRecord.SnapshotEnded;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MetadataRecord.UserCredentialSet;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Secret;
import barnabas.quota.QuotaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts an image into the records of a snapshot (rule M8). Replaying them on the empty image gives the same image.
 * Whatever is added to {@link MetadataImage} must be added here too.
 */
public final class ImageRecords {
    /** Limit for one record, which keeps it far smaller than a batch may be. */
    private static final int PARTITIONS_MAX = 1000;

    /** A snapshot does not say which broker got the last producer ids. It only matters which ids are taken. */
    private static final BrokerId NO_BROKER = new BrokerId(0);

    private ImageRecords() {}

    /** All records of an image, between the records for the beginning and the end of a snapshot. */
    public static List<MetadataRecord> snapshot(MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new SnapshotBegun());
        String clusterId = image.clusterId();
        if (clusterId != null) {
            records.add(new ClusterFormed(clusterId));
        }
        if (image.featureLevel() > FeatureLevel.FIRST) {
            records.add(new FeatureLevelRaised(image.featureLevel()));
        }
        for (BrokerImage broker : image.brokers().values()) {
            records.add(BrokerRegistered.of(broker));
        }
        image.mirrors().values().forEach(mirror -> records.add(new MetadataRecord.MirrorSet(mirror)));
        image.topics().values().forEach(topic -> addTopic(topic, records));
        image.mirrors()
                .keySet()
                .forEach(mirror -> records.addAll(image.account(mirror).records(mirror)));
        image.configuredBrokers().forEach(broker -> addConfigs(broker, image.brokerConfigs(broker), records));
        addConfigs(null, image.clusterConfigs(), records);
        image.configuredGroups()
                .forEach(group -> records.add(new GroupConfigChanged(group, new HashMap<>(image.groupConfigs(group)))));
        if (image.nextProducerId() > 0) {
            records.add(new ProducerIdsAllocated(NO_BROKER, image.nextProducerId()));
        }
        if (!image.metadataVoters().isEmpty()) {
            records.add(new MetadataVotersChosen(image.metadataVoters()));
        }
        addUsers(image.users(), records);
        image.acls().all().forEach(acl -> records.add(new AclCreated(acl)));
        image.quotas().all().forEach((entity, limits) -> records.add(new QuotasChanged(entity, limitsByKey(limits))));
        records.add(new SnapshotEnded(records.size() - 1));
        return records;
    }

    private static Map<String, @Nullable Double> limitsByKey(Map<QuotaType, Double> limits) {
        Map<String, @Nullable Double> names = new HashMap<>();
        limits.forEach((type, limit) -> names.put(type.key(), limit));
        return names;
    }

    private static void addUsers(Users users, List<MetadataRecord> records) {
        Secret secret = users.decoySecret();
        if (secret != null) {
            records.add(new DecoySecretChosen(secret));
        }
        users.forEach((user, credential) -> records.add(new UserCredentialSet(
                user, credential.getKey().mechanismName(), Credentials.write(credential.getValue()))));
    }

    private static void addTopic(TopicImage topic, List<MetadataRecord> records) {
        List<PartitionImage> partitions = topic.partitions();
        int first = Math.min(partitions.size(), PARTITIONS_MAX);
        MirroredTopic origin = topic.origin();
        records.add(new TopicCreated(
                topic.id(),
                topic.name(),
                partitions.subList(0, first),
                topic.configs(),
                origin == null ? null : new MirroredTopic(origin.mirror(), origin.sourceId()),
                topic.growsTo()));
        for (int from = first; from < partitions.size(); from += PARTITIONS_MAX) {
            int to = Math.min(partitions.size(), from + PARTITIONS_MAX);
            records.add(new PartitionsAdded(topic.id(), partitions.subList(from, to)));
        }
        if (origin != null) {
            origin.stops()
                    .forEach((partition, reason) ->
                            records.add(new MetadataRecord.CopyStopped(topic.id(), partition, reason)));
        }
    }

    private static void addConfigs(
            @Nullable BrokerId broker, Map<String, String> configs, List<MetadataRecord> records) {
        if (!configs.isEmpty()) {
            records.add(new BrokerConfigChanged(broker, new HashMap<>(configs)));
        }
    }
}
