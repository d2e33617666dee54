package barnabas.broker.balance;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.ReplicaDirectory;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;

/**
 * Hands over leaderships when other brokers ask for it. It has no state. It answers a request when all its replicas
 * have answered.
 */
public final class TransferResponder {
    /** The actor's name, directly under the guardian. */
    public static final String NAME = "transfers";

    /** The longest wait for a replica. A replica gives up a transfer long before. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

    public sealed interface Command extends BrokerService.Message {}

    /** A request with at most a few hundred moves, so that the message stays small. */
    public record Transfer(List<Transfers.LeaderTransfer> moves, ActorRef<Transferred> replyTo) implements Command {}

    /** The outcomes, in the order of the moves. */
    public record Transferred(List<Errors> outcomes) implements BrokerService.Message {}

    private TransferResponder() {}

    public static Behavior<Command> create(ReplicaDirectory replicas) {
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(Transfer.class, transfer -> {
                    onTransfer(replicas, transfer);
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    private static void onTransfer(ReplicaDirectory replicas, Transfer transfer) {
        List<CompletableFuture<Errors>> outcomes =
                transfer.moves().stream().map(move -> transfer(replicas, move)).toList();
        CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                .thenRun(() -> transfer.replyTo()
                        .tell(new Transferred(
                                outcomes.stream().map(CompletableFuture::join).toList())));
    }

    private static CompletableFuture<Errors> transfer(ReplicaDirectory replicas, Transfers.LeaderTransfer move) {
        Replica replica = replicas.find(move.partition());
        if (replica == null) {
            return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        return replica.transfer(move.to())
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(Errors.REQUEST_TIMED_OUT, ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> Errors.UNKNOWN_SERVER_ERROR);
    }
}
