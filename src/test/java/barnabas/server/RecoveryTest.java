package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.controller.MetadataCodec;
import barnabas.log.LogOptions;
import barnabas.log.Logs;
import barnabas.log.PartitionLog;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.DirectoryMeta.Voter;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.StateLog;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator may decide about a stopped broker, such as one whose leader has contradicted it (rule A1). */
class RecoveryTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final List<BrokerId> THREE = List.of(ONE, new BrokerId(2), new BrokerId(3));
    private static final PartitionId PARTITION = PartitionId.METADATA;
    private static final PartitionId GROWN = new PartitionId("prices", 0, new Uuid(7, 1));

    @TempDir
    Path dir;

    private NodeConfig config;

    @BeforeEach
    void oneOfThreeIsContradicted() {
        config = NodeConfig.of(ConfigFactory.parseString("barnabas { broker-id = 1, data-dir = \"" + dir + "\" }"));
        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty())) {
            directory.joinCluster(
                    "a cluster",
                    List.of(
                            new Voter(ONE, directory.meta().directoryId()),
                            new Voter(new BrokerId(2), Uuid.randomUuid()),
                            new Voter(new BrokerId(3), Uuid.randomUuid())));
            try (StateLog states = StateLog.open(directory, Runnable::run)) {
                states.update(
                        PARTITION.topicIdPartition(), state -> state.withTerm(5).asContradicted());
            }
        }
    }

    private ReplicaRecord recovered(Recovery.Verdict expected, BrokerId... lost) {
        try (Recovery recovery = Recovery.open(config, Set.of(lost))) {
            assertThat(recovery.plans())
                    .extracting(Recovery.PartitionPlan::verdict)
                    .containsExactly(expected);
            recovery.apply();
        }
        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty());
                StateLog states = StateLog.open(directory, Runnable::run)) {
            return states.state(PARTITION.topicIdPartition());
        }
    }

    @Test
    void itsLogIsMovedAsideIfTheOtherBrokersAreKept() {
        ReplicaRecord state = recovered(Recovery.Verdict.REPLACE);
        assertThat(state.contradicted()).isFalse();
        assertThat(state.damaged())
                .as("it does not vote before it has caught up")
                .isTrue();
        assertThat(state.term()).isEqualTo(5);
        assertThat(dir.resolve("partitions")
                        .resolve(PartitionFolder.of(PARTITION).name())
                        .resolve("log-damaged"))
                .exists();
    }

    @Test
    void itsLogIsKeptIfTheOtherBrokersAreNamedAsLost() {
        ReplicaRecord state = recovered(Recovery.Verdict.RECOVER, new BrokerId(2), new BrokerId(3));
        assertThat(state.contradicted()).isFalse();
        assertThat(state.damaged()).isFalse();
        assertThat(state.term()).as("rule U4").isEqualTo(10_005);
    }

    @Test
    void noRecoveryReachesTheReservedEpochs() {
        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty());
                StateLog states = StateLog.open(directory, Runnable::run)) {
            states.update(PARTITION.topicIdPartition(), state -> state.withTerm(99_990_000));
        }

        assertThatThrownBy(() -> recovered(Recovery.Verdict.RECOVER, new BrokerId(2), new BrokerId(3)))
                .hasMessageContaining("epochs end at 100000000");
        assertThat(dir.resolve("recovered")).doesNotExist();
    }

    /** Rule M7: its log has lost the changes of the voters, so it would take itself for the only one. */
    @Test
    void aReplicaThatCopiesItsLogAnewDoesNotTakeTheFoundersForTheVoters() throws IOException {
        copiesGrownPartitionAnew(List.of());

        assertThat(planOfGrown().voters()).isEqualTo(THREE);
        assertThat(planOfGrown().verdict()).isEqualTo(Recovery.Verdict.ALIVE);
    }

    @Test
    void aReplicaThatCopiesItsLogAnewIsNoPartOfAMajority() throws IOException {
        copiesGrownPartitionAnew(List.of());

        assertThat(planOfGrown(new BrokerId(3)).verdict()).isEqualTo(Recovery.Verdict.CHOOSE);
    }

    @Test
    void replicasThatAreBeingAddedMayNotVoteYet() throws IOException {
        copiesGrownPartitionAnew(List.of(new BrokerId(4), new BrokerId(5)));

        assertThat(planOfGrown(new BrokerId(3)).verdict()).isEqualTo(Recovery.Verdict.CHOOSE);
    }

    @Test
    void offsetsThatAnIncompleteLogLacksDoNotCountAsCommittedAfterItsRecovery() throws IOException {
        copiesGrownPartitionAnew(List.of());

        try (Recovery recovery = Recovery.open(config, Set.of(new BrokerId(2), new BrokerId(3)))) {
            recovery.apply();
        }

        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty());
                StateLog states = StateLog.open(directory, Runnable::run)) {
            assertThat(states.state(GROWN.topicIdPartition()).damaged()).isFalse();
            assertThat(states.state(GROWN.topicIdPartition()).highWatermark()).isZero();
        }
    }

    @Test
    void incompleteMetadataAreNotRecoveredWhileTheyLackAPartitionOfTheDisk() throws IOException {
        Path folder;
        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty());
                StateLog states = StateLog.open(directory, Runnable::run)) {
            states.update(PARTITION.topicIdPartition(), ReplicaRecord::asDamaged);
            folder = Files.createDirectories(directory.folder(PartitionFolder.of(GROWN)));
        }

        assertThatThrownBy(() -> recovered(Recovery.Verdict.RECOVER, new BrokerId(2), new BrokerId(3)))
                .hasMessageContaining("which the broker would delete")
                .hasMessageEndingWith(folder.getFileName().toString());

        Files.delete(folder);
        assertThat(recovered(Recovery.Verdict.RECOVER, new BrokerId(2), new BrokerId(3))
                        .damaged())
                .isFalse();
    }

    /** This broker has founded the partition alone. It has discarded a log with 1,000 committed offsets. */
    private void copiesGrownPartitionAnew(List<BrokerId> adding) throws IOException {
        List<BrokerId> replicas = Stream.concat(THREE.stream(), adding.stream()).toList();
        try (DataDirectory directory = DataDirectory.open(dir, ONE, Optional.empty());
                StateLog states = StateLog.open(directory, Runnable::run)) {
            PartitionImage founded =
                    new PartitionImage(0, List.of(ONE), List.of(directory.meta().directoryId()));
            writeMetadata(
                    directory,
                    new TopicCreated(GROWN.topicId(), GROWN.topic(), List.of(founded), Map.of()),
                    new PartitionReassigned(GROWN.topicId(), 0, replicas, adding, List.of(), null, false, List.of()));
            states.update(
                    GROWN.topicIdPartition(), state -> state.committed(1000).asIncomplete());
        }
    }

    private Recovery.PartitionPlan planOfGrown(BrokerId... lost) {
        try (Recovery recovery = Recovery.open(config, Set.of(lost))) {
            return recovery.plans().getLast();
        }
    }

    private static void writeMetadata(DataDirectory directory, MetadataRecord... records) throws IOException {
        List<LogRecord> encoded = Stream.of(records)
                .map(record -> LogRecord.of(0, null, ByteBuffer.wrap(MetadataCodec.encode(record))))
                .toList();
        LogOptions options = new LogOptions(1 << 20, Long.MAX_VALUE, -1, -1, 4096);
        try (PartitionLog log = Logs.open(directory.folder(PartitionFolder.of(PARTITION)), options, 0)) {
            log.append(new ByteBuffer[] {RecordBatches.build(BatchFields.at(0, 1), encoded)}, 0);
        }
    }
}
