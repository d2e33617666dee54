package barnabas.management.mirrors;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.mirror.CopyStatus;
import barnabas.broker.mirror.Findings;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.RunningMirrors;
import barnabas.broker.mirror.Source;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The actor on each broker that reports on its part in a mirror. */
record MirrorResponder(MirrorParts parts, RunningMirrors running) {
    /** Answers may be large, so this name is among the {@code large-message-destinations}. */
    static final String NAME = "mirrors";

    private static final long REPLICA_ANSWER_MS = 2_000;

    sealed interface Command extends BrokerService.Message {}

    record CheckFile(String mirror, ActorRef<FileReport> replyTo) implements Command {}

    /** @param fault null if the source's file can be used */
    record FileReport(@Nullable String fault) implements BrokerService.Message {}

    record Describe(String mirror, ActorRef<Report> replyTo) implements Command {}

    record Report(List<LedPartition> partitions, Findings findings) implements BrokerService.CompressedMessage {}

    /** @param isPromoted whether its promotion batch is committed */
    record LedPartition(String topic, int partition, int leaderEpoch, long end, boolean isPromoted, CopyStatus copy) {}

    Behavior<Command> behavior() {
        return Behaviors.receive(Command.class)
                .onMessage(CheckFile.class, this::checkFile)
                .onMessage(Describe.class, this::describe)
                .build();
    }

    private Behavior<Command> checkFile(CheckFile check) {
        parts.blocking().execute(() -> check.replyTo()
                .tell(new FileReport(
                        parts.files().read(check.mirror()) instanceof Source.Unusable unusable
                                ? unusable.reason()
                                : null)));
        return Behaviors.same();
    }

    private Behavior<Command> describe(Describe ask) {
        running.statuses(ask.mirror())
                .thenComposeAsync(statuses -> led(ask.mirror(), statuses), parts.blocking())
                .thenAccept(led -> ask.replyTo().tell(new Report(led, running.findings(ask.mirror()))));
        return Behaviors.same();
    }

    private CompletionStage<List<LedPartition>> led(String mirror, Map<PartitionId, CopyStatus> statuses) {
        List<CompletableFuture<LedPartition>> led = new ArrayList<>();
        for (TopicImage topic : parts.cluster().image().topicsOf(mirror)) {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                PartitionId id = new PartitionId(topic.name(), partition, topic.id());
                Replica replica = parts.replicas().find(id);
                if (replica != null && replica.leads()) {
                    led.add(describe(id, replica, statuses.get(id)));
                }
            }
        }
        return CompletableFuture.allOf(led.toArray(CompletableFuture[]::new))
                .thenApply(all -> led.stream().map(CompletableFuture::join).toList());
    }

    private static CompletableFuture<LedPartition> describe(
            PartitionId id, Replica replica, @Nullable CopyStatus status) {
        Replica.Snapshot now = replica.snapshot();
        CopyStatus copy =
                withCommitWait(status == null ? CopyStatus.waiting("its leader is about to begin") : status, now);
        CompletionStage<Set<BrokerId>> voters = Eras.isPromoted(now.leaderEpoch())
                ? replica.committedVoters()
                : CompletableFuture.completedFuture(Set.of());
        return voters.toCompletableFuture()
                .completeOnTimeout(Set.of(), REPLICA_ANSWER_MS, TimeUnit.MILLISECONDS)
                .thenApply(committed -> new LedPartition(
                        id.topic(), id.partition(), now.leaderEpoch(), now.latestOffset(), !committed.isEmpty(), copy));
    }

    private static CopyStatus withCommitWait(CopyStatus status, Replica.Snapshot replica) {
        if (!replica.leading()) {
            return status.waitingFor("its leader reaches no majority of its replicas");
        }
        // The limit of rule Y4.
        return replica.coversElection()
                ? status
                : status.waitingFor("its last records are committed with the next record, or by the promotion");
    }
}
