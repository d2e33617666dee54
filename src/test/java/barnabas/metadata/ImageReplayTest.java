package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.Acl;
import barnabas.access.Credentials;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.ClusterFormed;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.metadata.MetadataRecord.PartitionsAdded;
import barnabas.metadata.MetadataRecord.ProducerIdsAllocated;
import barnabas.metadata.MetadataRecord.SnapshotBegun;
import barnabas.metadata.MetadataRecord.SnapshotEnded;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MetadataRecord.TopicDeleted;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.Secret;
import barnabas.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

/** Snapshots of the metadata (rule M8). */
class ImageReplayTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid GONE = new Uuid(1, 2);

    /**
     * One record of each kind, except those that only snapshots have. Add new kinds to this list, to test whether a
     * snapshot keeps them.
     */
    private static final Secret CREDENTIAL =
            Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_512, "pears"));

    private static final List<MetadataRecord> HISTORY = List.of(
            new ClusterFormed("castle"),
            new BrokerRegistered(new BrokerId(1), 7, new Uuid(9, 1), "one", 9092, "a"),
            new BrokerRegistered(new BrokerId(2), 8, new Uuid(9, 2), "two", 9092, null),
            new TopicCreated(GONE, "gone", partitions(0, 1), Map.of()),
            new TopicCreated(ORDERS, "orders", partitions(0, 2), Map.of("retention.ms", "1")),
            new PartitionsAdded(ORDERS, partitions(2, 2500)),
            new TopicConfigChanged(ORDERS, Map.of("segment.bytes", "2")),
            new BrokerConfigChanged(new BrokerId(2), Map.of("a", "b")),
            new BrokerConfigChanged(null, Map.of("c", "d")),
            new GroupConfigChanged("billing", Map.of("e", "f")),
            new GroupConfigChanged("gone", Map.of("e", "f")),
            new GroupConfigChanged("gone", Collections.singletonMap("e", null)),
            new ProducerIdsAllocated(new BrokerId(1), 3000),
            new PartitionReassigned(ORDERS, 1, ids(2, 1, 3), ids(3), ids(1)),
            new MetadataVotersChosen(ids(1, 2)),
            new MetadataRecord.FeatureLevelRaised(2),
            new MetadataRecord.DecoySecretChosen(new Secret("none")),
            new MetadataRecord.UserCredentialSet("anna", "SCRAM-SHA-512", CREDENTIAL),
            new MetadataRecord.UserCredentialSet("bert", "SCRAM-SHA-512", CREDENTIAL),
            new MetadataRecord.UserCredentialDeleted("bert", "SCRAM-SHA-512"),
            new MetadataRecord.AclCreated(acl("orders")),
            new MetadataRecord.AclCreated(acl("gone")),
            new MetadataRecord.AclDeleted(acl("gone")),
            new MetadataRecord.QuotasChanged(new QuotaEntity("anna", "", null), Map.of("producer_byte_rate", 5.0)),
            new PartitionReassigned(ORDERS, 2000, ids(2, 3, 1), ids(3), ids(1), MoveReason.DRAINING, true, ids(2, 1)),
            new BrokerRegistered(new BrokerId(4), 9, new Uuid(9, 4), "four", 9092, null),
            new BrokerConfigChanged(new BrokerId(4), Map.of("a", "b")),
            new MetadataRecord.BrokerRemoved(new BrokerId(4)),
            new MetadataRecord.MirrorSet(new MirrorImage("old", "kafka", ".*", "x", MirrorImage.NO_THROTTLE, false)),
            new MetadataRecord.MirrorSet(new MirrorImage("older", "kafka", ".*", "", MirrorImage.NO_THROTTLE, true)),
            mirrored(1, "old"),
            mirrored(2, "old"),
            mirrored(3, "older"),
            new MetadataRecord.CopyStopped(new Uuid(8, 1), 1, "the source has deleted the topic"),
            new MetadataRecord.EraBegun(
                    new Uuid(8, 1),
                    1,
                    Eras.firstEpochAfter(Eras.FIRST_MIRRORED),
                    List.of(new PartitionImage.Founder(new BrokerId(2), new Uuid(7, 2)))),
            new MetadataRecord.TopicsPromoted(List.of(new Uuid(8, 2), new Uuid(8, 3))),
            new MetadataRecord.SourceContacted("old", new SourceContact("away", 5, 49, 4)),
            new MetadataRecord.SourceContacted("older", new SourceContact(null, 5, 1, 4)),
            new MetadataRecord.NotCopiedListed(
                    "old",
                    new NotCopied(
                            List.of(new TopicProblem("jobs", TopicProblem.Kind.CONFLICT, "taken")),
                            List.of("moved"),
                            1)),
            new MetadataRecord.CopyPositionsSeen(
                    "old", new Uuid(8, 2), List.of(new CopyPosition(1, 544, 0, 3000, 5, 2, List.of(1)))),
            new MetadataRecord.PromotionNoted("old", List.of(new Uuid(8, 2)), new Promotion(true, 7)),
            new MetadataRecord.PromotedTopicsDeleted("old", List.of("moved")),
            new MetadataRecord.GroupSettingsCopied("old", "billing", Map.of("e", "f")),
            new MetadataRecord.MirrorDeleted("older"),
            new TopicDeleted(GONE));

    private static TopicCreated mirrored(int number, String mirror) {
        List<PartitionImage> partitions = partitions(0, 2).stream()
                .map(partition -> partition.inEra(Eras.FIRST_MIRRORED))
                .toList();
        return new TopicCreated(
                new Uuid(8, number),
                "copy" + number,
                partitions,
                Map.of(),
                new MirroredTopic(mirror, new Uuid(6, number)),
                0);
    }

    private final ImageReplay replay = new ImageReplay();

    private static Acl acl(String topic) {
        return new Acl(
                ResourceType.TOPIC,
                PatternType.LITERAL,
                topic,
                "User:anna",
                "*",
                AclOperation.READ,
                AclPermissionType.ALLOW);
    }

    private static List<BrokerId> ids(int... numbers) {
        return IntStream.of(numbers).mapToObj(BrokerId::new).toList();
    }

    private static List<PartitionImage> partitions(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> new PartitionImage(
                        number, List.of(new BrokerId(1), new BrokerId(2)), List.of(new Uuid(9, 1), new Uuid(9, 2))))
                .toList();
    }

    private static MetadataImage image() {
        MetadataImage image = MetadataImage.EMPTY;
        for (MetadataRecord record : HISTORY) {
            image = image.replay(record);
        }
        return image;
    }

    private List<MetadataRecord> replay(boolean ofSnapshot, List<MetadataRecord> records) {
        List<MetadataRecord> changes = new ArrayList<>();
        records.forEach(record -> changes.addAll(replay.replay(record, ofSnapshot, 10)));
        return changes;
    }

    private static void assertSame(MetadataImage one, MetadataImage other) {
        assertThat(one.clusterId()).isEqualTo(other.clusterId());
        assertThat(one.brokers()).isEqualTo(other.brokers());
        assertThat(one.topics()).isEqualTo(other.topics());
        assertThat(one.mirrors()).isEqualTo(other.mirrors());
        for (String mirror : List.of("old", "older")) {
            assertThat(one.account(mirror)).isEqualTo(other.account(mirror));
        }
        assertThat(one.index()).isEqualTo(other.index());
        assertThat(one.clusterConfigs()).isEqualTo(other.clusterConfigs());
        assertThat(one.configuredBrokers()).isEqualTo(other.configuredBrokers());
        one.configuredBrokers()
                .forEach(broker -> assertThat(one.brokerConfigs(broker)).isEqualTo(other.brokerConfigs(broker)));
        assertThat(one.configuredGroups()).isEqualTo(other.configuredGroups());
        one.configuredGroups()
                .forEach(group -> assertThat(one.groupConfigs(group)).isEqualTo(other.groupConfigs(group)));
        assertThat(one.nextProducerId()).isEqualTo(other.nextProducerId());
        assertThat(one.metadataVoters()).isEqualTo(other.metadataVoters());
        assertThat(one.featureLevel()).isEqualTo(other.featureLevel());
        assertThat(one.acls().all()).isEqualTo(other.acls().all());
        assertThat(one.quotas().all()).isEqualTo(other.quotas().all());
        assertThat(one.users().decoySecret()).isEqualTo(other.users().decoySecret());
        assertThat(one.users().names()).isEqualTo(other.users().names());
        for (String user : one.users().names()) {
            assertThat(one.users().credentials(user))
                    .usingRecursiveComparison()
                    .isEqualTo(other.users().credentials(user));
        }
    }

    @Test
    void theHistoryContainsEveryKindOfRecord() {
        Set<Class<?>> kinds = new HashSet<>(Arrays.asList(MetadataRecord.class.getPermittedSubclasses()));
        HISTORY.forEach(record -> kinds.remove(record.getClass()));
        kinds.removeAll(Set.of(SnapshotBegun.class, SnapshotEnded.class));
        assertThat(kinds).as("kinds of records that are missing in HISTORY").isEmpty();
    }

    @Test
    void aSnapshotRestoresItsImage() {
        replay.markGap();
        replay(true, ImageRecords.snapshot(image()));
        assertThat(replay.isWhole()).isTrue();
        assertSame(replay.image(), image());
        assertThat(replay.bytesSinceSnapshot()).isZero();
        assertThat(replay.snapshotBytes()).isPositive();
    }

    @Test
    void aGroupWithoutSettingsIsForgotten() {
        assertThat(image().configuredGroups()).containsExactly("billing");
    }

    @Test
    void anEmptyImageHasASnapshotToo() {
        replay.markGap();
        replay(true, ImageRecords.snapshot(MetadataImage.EMPTY));
        assertThat(replay.isWhole()).isTrue();
        assertSame(replay.image(), MetadataImage.EMPTY);
    }

    @Test
    void anUpToDateImageIsNotReplacedByASnapshot() {
        replay(false, HISTORY);
        MetadataImage before = replay.image();
        assertThat(replay(true, ImageRecords.snapshot(before))).isEmpty();
        assertThat(replay.image()).isSameAs(before);
        assertThat(replay.bytesSinceSnapshot()).isZero();
        replay(false, List.of(new TopicDeleted(ORDERS)));
        assertThat(replay.bytesSinceSnapshot()).isEqualTo(10);
    }

    /** The previous controller has left an incomplete snapshot, and the next one continues after it. */
    @Test
    void anIncompleteSnapshotIsIgnored() {
        replay(false, HISTORY);
        List<MetadataRecord> snapshot = ImageRecords.snapshot(image());
        replay(true, snapshot.subList(0, 4));
        replay(false, List.of(new TopicDeleted(ORDERS)));
        replay(true, snapshot.subList(4, snapshot.size()));
        assertThat(replay.image().topics()).containsOnlyKeys("copy1", "copy2", "copy3");
        assertThat(replay.snapshotBytes()).isZero();
        replay.markGap();
        replay(true, snapshot.subList(0, 4));
        assertThat(replay.isWhole()).isFalse();
        replay(true, snapshot);
        assertThat(replay.isWhole()).isTrue();
        assertSame(replay.image(), image());
    }

    @Test
    void aSnapshotWithAMissingRecordIsIgnored() {
        List<MetadataRecord> snapshot = new ArrayList<>(ImageRecords.snapshot(image()));
        snapshot.remove(3);
        replay.markGap();
        replay(true, snapshot);
        assertThat(replay.isWhole()).isFalse();
        assertThatThrownBy(() -> replay(false, List.of(new TopicDeleted(ORDERS))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("found where a snapshot must begin");
    }

    /** Rule M4: a topic that the snapshot does not contain any more was deleted by a record that is gone. */
    @Test
    void aSnapshotReportsTheTopicsThatWereDeletedInTheMeantime() {
        replay(false, HISTORY.subList(0, 5));
        replay.markGap();
        assertThat(replay(true, ImageRecords.snapshot(image()))).containsExactly(new TopicDeleted(GONE));
        assertSame(replay.image(), image());
    }

    @Test
    void aSnapshotDoesNotContainRemovedSettings() {
        Map<String, String> none = new HashMap<>();
        none.put("a", null);
        MetadataImage taken = image().replay(new BrokerConfigChanged(new BrokerId(2), none));
        replay.markGap();
        replay(true, ImageRecords.snapshot(taken));
        assertThat(replay.image().brokerConfigs(new BrokerId(2))).isEmpty();
    }
}
