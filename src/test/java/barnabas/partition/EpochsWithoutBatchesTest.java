package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings.Flush;
import barnabas.partition.Replica.EpochEnd;
import java.nio.file.Path;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule C3. Each start of the only replica begins an epoch, the first of which is 1, and writes no batch. */
class EpochsWithoutBatchesTest {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;

    @TempDir
    Path dir;

    private ReplicaHost host;
    private ActorRef<ReplicaCommand> actor;
    private Replica replica;

    @BeforeEach
    void open() {
        host = new ReplicaHost(dir);
        start();
    }

    @AfterEach
    void close() {
        host.close();
    }

    private void start() {
        actor = host.start(ReplicaHost.settings(Flush.ACKED));
        replica = host.nextOpened();
    }

    private void elect(int epoch) {
        while (replica.snapshot().leaderEpoch() < epoch) {
            host.stop(actor);
            start();
        }
    }

    /** Offsets 0 and 1 are of epoch 2, offset 2 is of epoch 4, and epoch 6 is the current one. */
    private void writeInEverySecondEpoch() {
        elect(2);
        produce(replica, -1, Batches.at(1000, "a"));
        produce(replica, -1, Batches.at(2000, "b"));
        elect(4);
        produce(replica, -1, Batches.at(3000, "c"));
        elect(6);
    }

    private void assertEnd(int requested, int epoch, long offset) {
        assertThat(replica.endOfEpoch(-1, requested))
                .as("the end of epoch " + requested)
                .isEqualTo(new EpochEnd(Errors.NONE, epoch, offset));
    }

    private int epochOf(long timestamp) {
        return result(replica.listOffset(timestamp, -1).toCompletableFuture()).leaderEpoch();
    }

    private void deleteBelow(long offset) {
        result(replica.deleteRecords(offset).toCompletableFuture());
    }

    @Test
    void allFormerEpochsOfALogThatNeverHadABatchEndAtZero() {
        elect(3);
        for (int epoch = 0; epoch <= 3; epoch++) {
            assertEnd(epoch, epoch, 0);
        }
        assertEnd(4, -1, -1);
        assertEnd(-1, -1, -1);
        assertThat(epochOf(EARLIEST)).isEqualTo(3);
        assertThat(epochOf(LATEST)).isEqualTo(3);
    }

    @Test
    void anEpochWithoutBatchesEndsWhereTheRemainingOneBeforeItDoes() {
        writeInEverySecondEpoch();
        assertEnd(-1, -1, -1);
        assertEnd(1, 1, 0);
        assertEnd(3, 2, 2);
        assertEnd(5, 4, 3);
        assertEnd(6, 6, 3);

        deleteBelow(2);
        assertEnd(3, 3, 2);
        assertEnd(5, 4, 3);

        deleteBelow(3);
        for (int epoch = 0; epoch <= 6; epoch++) {
            assertEnd(epoch, epoch, 3);
        }
    }

    /** Clients compare positions by their epochs first, so an offset must not have a later epoch than its record. */
    @Test
    void anOffsetIsListedWithTheEpochOfItsBatch() {
        writeInEverySecondEpoch();
        assertThat(epochOf(EARLIEST)).isEqualTo(2);
        assertThat(epochOf(1500)).isEqualTo(2);
        assertThat(epochOf(MAX_TIMESTAMP)).isEqualTo(4);
        assertThat(epochOf(LATEST)).isEqualTo(6);
        deleteBelow(2);
        assertThat(epochOf(EARLIEST)).isEqualTo(4);
        deleteBelow(3);
        assertThat(epochOf(EARLIEST)).isEqualTo(6);
    }
}
