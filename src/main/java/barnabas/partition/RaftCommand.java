package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.consensus.Message;
import barnabas.consensus.Output;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.tier.RemotePartition;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A command for a replica's {@link RaftDriver} while the log is open. At other times, {@link #refuse} answers it. */
sealed interface RaftCommand extends ReplicaCommand {
    /** Moves the log start to {@code offset}; -1 stands for the latest offset. */
    record DeleteRecords(long offset, CompletableFuture<Replica.DeletedRecords> reply) implements RaftCommand {}

    /** Hands the leadership over (rule C6). */
    record Transfer(BrokerId to, CompletableFuture<Errors> reply) implements RaftCommand {}

    /** Hands the leadership over to the follower that has most of the log. */
    record HandOver(CompletableFuture<Errors> reply) implements RaftCommand {}

    /** Asks for the voters, see {@link Replica#committedVoters}. */
    record CommittedVoters(CompletableFuture<Set<BrokerId>> reply) implements RaftCommand {}

    /** Asks for the idempotent producers, see {@link Replica#producers}. */
    record DescribeProducers(CompletableFuture<Replica.Producers> reply) implements RaftCommand {}

    /** Ends a producer's transaction, see {@link Replica#endTransaction}. */
    record EndTransaction(EndRequest request, CompletableFuture<Errors> reply) implements RaftCommand {}

    /** A coordinator has answered whether a producer may begin a transaction here (rule X20). */
    record Joined(JoinRequest request, long ticket, JoinResult answer) implements RaftCommand {}

    /** A message of another replica of the partition, see {@link barnabas.replication.RaftMember#received}. */
    record Received(Message message, ByteBuffer records, long session, Runnable done) implements RaftCommand {}

    record Announced(ReplicaId leader, int epoch) implements RaftCommand {}

    /** Something that wakes a replica. Each constant is also the key of its timer, if it has one. */
    enum Tick implements RaftCommand {
        /** All requests to append something that were in the mailbox have arrived. */
        PROPOSE,
        TICK,
        LINK_CHANGED,
        CHECK_IN_SYNC,
        SUCCESSOR,
        HELD,
        /** The pause after a failed request to the store is over. */
        STORE,
        EXPIRY
    }

    /**
     * A result of work that a driver has begun. Later drivers of the replica ignore it. Results that concern only one
     * {@link LogWriter} are {@link ReplicaEvent}s instead.
     */
    record Later(ReplicaMailbox to, RaftCommand result) implements RaftCommand {}

    /** {@code state.log} has stored and flushed an epoch, a vote or a log start, or failed to. */
    record Stored(long sequence, @Nullable Throwable failure) implements RaftCommand {}

    /** The batches for a follower have been read. {@code records} is null if there are none or the read has failed. */
    record FeedRead(
            Output.SendBatches feed,
            @Nullable ByteBuffer records,
            @Nullable Throwable failure) implements RaftCommand {}

    /** Everything is recorded or flushed that has to be BEFORE acknowledgements rely on {@code to} (rule M5). */
    record FlushChanging(TopicSettings.Flush to, @Nullable Throwable failure) implements RaftCommand {}

    /** What is below the local start has been deleted. */
    record StartMoved(@Nullable Throwable failure) implements RaftCommand {}

    /** A request to the store has ended. */
    sealed interface OfStore extends RaftCommand {
        /** The leadership that has sent the request. */
        RemotePartition leadership();
    }

    /** The store has all segments that end at or below {@code nextOffset}. */
    record RemoteEndKnown(RemotePartition leadership, long nextOffset) implements OfStore {}

    /** The brokers may delete their segments below this offset (rule U8). */
    record Confirmed(RemotePartition leadership, long localStart) implements OfStore {}

    /** Whether the controller has confirmed that the records below this offset are to be deleted (rule U20). */
    record SwitchOffChecked(RemotePartition leadership, boolean isConfirmed, long localStart) implements OfStore {}

    /** The copies from before this generation can be deleted. Empty if there is nothing to delete (rule U34). */
    record GenerationBegun(RemotePartition leadership, OptionalInt generation) implements OfStore {}

    record RemoteDeleted(RemotePartition leadership) implements OfStore {}

    record StoreFailed(RemotePartition leadership, Throwable cause) implements OfStore {}

    /** A request of a mirror's copier, see {@link CopyTarget}. */
    sealed interface OfMirror extends RaftCommand {}

    record FindCopyEnd(CompletableFuture<Optional<Copies.WrittenLog>> reply) implements OfMirror {}

    record FindNextVoters(CompletableFuture<Optional<CopyTarget.NextVoters>> reply) implements OfMirror {}

    record Copy(CopyTarget.Copy copy, CompletableFuture<CopyTarget.Result> reply) implements OfMirror {}

    /** Answers a command that will not be carried out. */
    static void refuse(RaftCommand command, Errors error) {
        switch (command) {
            case DeleteRecords delete -> delete.reply().complete(new Replica.DeletedRecords(error, -1));
            case Transfer transfer -> transfer.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER);
            case HandOver handOver -> handOver.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER);
            case CommittedVoters voters -> voters.reply().complete(Set.of());
            case DescribeProducers describe ->
                describe.reply().complete(new Replica.Producers(Errors.NOT_LEADER_OR_FOLLOWER, List.of()));
            case EndTransaction end -> end.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER);
            case FindCopyEnd find -> find.reply().complete(Optional.empty());
            case FindNextVoters find -> find.reply().complete(Optional.empty());
            case Copy copy -> copy.reply().complete(CopyTarget.Result.REFUSED);
            case Received incoming -> incoming.done().run();
            default -> {}
        }
    }
}
