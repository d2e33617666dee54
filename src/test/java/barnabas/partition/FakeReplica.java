package barnabas.partition;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.log.LogScrub;
import barnabas.metrics.ByteMeter;
import barnabas.model.BrokerId;
import barnabas.records.BatchHeader;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;

/** Neutral answers for the parts of a {@link Replica} that a fake does not model. */
public interface FakeReplica extends Replica {
    @Override
    default long producedMs() {
        return 0;
    }

    @Override
    default CompletionStage<ProduceResult> append(ByteBuffer batch, int timeoutMs) {
        return produce(batch, (short) -1, timeoutMs);
    }

    @Override
    default CompletionStage<Errors> endTransaction(EndRequest request) {
        return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    default boolean isInSyncFollower() {
        return false;
    }

    @Override
    default boolean leads() {
        return snapshot().leading();
    }

    @Override
    default boolean lacksLease() {
        return false;
    }

    @Override
    default int firstLeaderEpoch() {
        return -1;
    }

    @Override
    default boolean isHot(long offset, IsolationLevel isolation) {
        return true;
    }

    @Override
    default FetchResult fetchToSend(
            long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch, IsolationLevel isolation) {
        return fetch(offset, currentLeaderEpoch, maxBytes, minOneBatch);
    }

    @Override
    default CompletionStage<Set<BrokerId>> committedVoters() {
        return CompletableFuture.completedFuture(Set.of());
    }

    @Override
    default CompletionStage<Producers> producers() {
        return CompletableFuture.completedFuture(new Producers(Errors.NONE, List.of()));
    }

    @Override
    default boolean damaged() {
        return false;
    }

    @Override
    default void scrub(LogScrub.Progress progress) {}

    @Override
    default ByteMeter bytesIn() {
        return new ByteMeter(System::nanoTime);
    }

    @Override
    default ByteMeter bytesOut() {
        return new ByteMeter(System::nanoTime);
    }

    @Override
    default TopicSettings settings() {
        return TopicConfigs.settings(Map.of(), new BrokerConfigLayers(Map.of(), Map.of(), Map.of()));
    }

    @Override
    default void forEachHeader(long fromOffset, Predicate<BatchHeader> wantsMore) {
        throw new UnsupportedOperationException();
    }
}
