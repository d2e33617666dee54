package barnabas.client;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.FlowWithContext;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ConsumerMessage.CommittableOffsetBatch;
import barnabas.client.OffsetCollector.Commit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flows and sinks that commit offsets in batches. If a commit fails, the stream fails with a {@link ClientException},
 * unless {@link CommitterSettings.CommitDelivery#SEND_AND_FORGET} is set.
 *
 * <p>A committed offset covers all earlier records of its partition. So offsets must arrive in the order of their
 * records: use {@code mapAsync}, not {@code mapAsyncUnordered}. Otherwise a failure can lose records.
 *
 * <p>If the stream fails, even at its source, the offsets that have arrived are committed first. So a restarted stream
 * does not process their records again.
 */
public final class Committer {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private Committer() {}

    /** Commits offsets, and emits each batch after its commit. */
    public static <C extends Committable> Flow<C, CommittableOffsetBatch, NotUsed> batchFlow(
            CommitterSettings settings) {
        return Flow.fromGraph(new OffsetGatheringStage<C>(settings))
                .mapAsync(settings.parallelism(), commit -> result(commit, settings));
    }

    /** Commits offsets, and emits {@link Done} after the commit of each batch. */
    public static <C extends Committable> Flow<C, Done, NotUsed> flow(CommitterSettings settings) {
        return Committer.<C>batchFlow(settings).map(batch -> Done.getInstance());
    }

    /**
     * Commits offsets. The materialized value completes when the stream has completed and its last commit is done, as
     * {@link CommitterSettings.CommitDelivery} defines it.
     */
    public static <C extends Committable> Sink<C, CompletionStage<Done>> sink(CommitterSettings settings) {
        return Committer.<C>batchFlow(settings).toMat(Sink.ignore(), Keep.right());
    }

    /**
     * Commits the offsets in the stream's context. It emits each batch after its commit, as the new context. The
     * elements are dropped.
     */
    public static <E, C extends Committable>
            FlowWithContext<E, C, NotUsed, CommittableOffsetBatch, NotUsed> flowWithOffsetContext(
                    CommitterSettings settings) {
        return FlowWithContext.fromPairs(Flow.<Pair<E, C>>create()
                .map(Pair::second)
                .via(Committer.<C>batchFlow(settings))
                .map(batch -> Pair.create(NotUsed.getInstance(), batch)));
    }

    /**
     * Commits the offsets in the stream's context. The materialized value completes when the stream has completed and
     * its last commit is done, as {@link CommitterSettings.CommitDelivery} defines it.
     */
    public static <E, C extends Committable> Sink<Pair<E, C>, CompletionStage<Done>> sinkWithOffsetContext(
            CommitterSettings settings) {
        return Flow.<Pair<E, C>>create().map(Pair::second).toMat(Committer.<C>sink(settings), Keep.right());
    }

    private static CompletionStage<CommittableOffsetBatch> result(Commit commit, CommitterSettings settings) {
        if (settings.delivery() == CommitterSettings.CommitDelivery.WAIT_FOR_ACK) {
            return commit.result().thenApply(done -> commit.batch());
        }
        logFailure(commit);
        return CompletableFuture.completedFuture(commit.batch());
    }

    static void logFailure(Commit commit) {
        commit.result().whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.warn(
                        "offsets={} were not committed, so their records may be processed again",
                        commit.batch().getOffsets(),
                        failure);
            }
        });
    }
}
