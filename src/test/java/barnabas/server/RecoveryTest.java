package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.DirectoryMeta.Voter;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.StateLog;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule A1: an operator decides about a replica whose leader has contradicted committed records. */
class RecoveryTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final PartitionId PARTITION = PartitionId.METADATA;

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
}
