package barnabas.client;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits offsets through the actor of the source that has emitted them, because only this actor knows whether it still
 * owns their partitions. Thread-safe.
 */
interface CommitHandle {
    String groupId();

    /**
     * Commits offsets. Those of partitions that the source has released meanwhile are ignored. The result is false if
     * that is all of them. It fails with a {@link ClientException}. It completes in the source's actor, so the
     * application must get it through {@link #results}.
     */
    CompletionStage<Boolean> commit(Map<TopicPartition, OffsetAndMetadata> offsets);

    CallbackQueue results();

    /** Whether the source waits for commits. If so, offsets must not wait to be committed together with others. */
    boolean wantsCommitNow();

    /**
     * Announces a stage that commits the offsets of a partition.
     *
     * @param committer runs in the source's actor whenever the source begins to wait for commits
     */
    void attach(Runnable committer, TopicPartition partition);

    /** The stage has ended, and commits nothing more of these partitions. */
    void detach(Runnable committer, Set<TopicPartition> seen);

    /** Whether all further commits fail. */
    boolean hasEnded();

    /** The same for offsets that are committed in a transaction. */
    TransactionHandle transactions();
}
