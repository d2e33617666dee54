package barnabas.broker.mirror;

import barnabas.broker.mirror.MirrorResponder.Report;
import barnabas.metadata.HeldCopies;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.PartitionReport;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Reports on this broker's part in a mirror. No stage fails. Thread-safe. */
public record LocalReports(MirrorParts parts, RunningMirrors running) {
    private static final long REPLICA_ANSWER_MS = 2_000;

    /** As if no other broker had answered. */
    public CompletionStage<MirrorReports> alone(String mirror) {
        return of(mirror, false)
                .thenApply(report -> MirrorReports.of(Map.of(parts.cluster().self(), report), Set.of()));
    }

    CompletionStage<Report> of(String mirror, boolean checksRetention) {
        return running.statuses(mirror)
                .thenComposeAsync(statuses -> led(mirror, statuses, checksRetention), parts.blocking())
                .thenApply(led -> new Report(led, running.findings(mirror), running.fileFault(mirror)));
    }

    private CompletionStage<List<PartitionReport>> led(
            String mirror, Map<PartitionId, CopyStatus> statuses, boolean checksRetention) {
        List<CompletionStage<PartitionReport>> led = new ArrayList<>();
        MetadataImage image = parts.cluster().image();
        for (TopicImage topic : image.topicsOf(mirror)) {
            boolean isChecked = checksRetention && HeldCopies.isHeld(image, topic);
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                PartitionId id = new PartitionId(topic.name(), partition, topic.id());
                Replica replica = parts.replicas().find(id);
                if (replica != null && replica.leads()) {
                    led.add(report(
                            id,
                            replica,
                            statuses.getOrDefault(id, CopyStatus.waiting("its new leader has not fetched yet")),
                            isChecked
                                    ? DueRetention.of(replica, parts.clock().millis())
                                    : CompletableFuture.completedFuture(Optional.empty())));
                }
            }
        }
        return Stages.all(led);
    }

    private static CompletionStage<PartitionReport> report(
            PartitionId id, Replica replica, CopyStatus status, CompletableFuture<Optional<Boolean>> retention) {
        Replica.Snapshot now = replica.snapshot();
        CompletionStage<Set<BrokerId>> voters = Eras.isPromoted(now.leaderEpoch())
                ? replica.committedVoters()
                : CompletableFuture.completedFuture(Set.of());
        return voters.toCompletableFuture()
                .completeOnTimeout(Set.of(), REPLICA_ANSWER_MS, TimeUnit.MILLISECONDS)
                .thenCombine(
                        retention.completeOnTimeout(Optional.empty(), REPLICA_ANSWER_MS, TimeUnit.MILLISECONDS),
                        (committed, isDue) -> new PartitionReport(
                                id.topic(),
                                id.partition(),
                                now.leaderEpoch(),
                                now.latestOffset(),
                                now.lastStableOffset(),
                                !committed.isEmpty(),
                                withCommitWait(status, now),
                                isDue.orElse(null)));
    }

    private static CopyStatus withCommitWait(CopyStatus status, Replica.Snapshot replica) {
        if (!replica.leading()) {
            return status.waitingFor("its leader reaches no majority of its replicas");
        }
        // The limit of rule Y4.
        return replica.coversElection()
                ? status
                : status.waitingFor("its last records are committed with the next record, or by a forced promotion");
    }
}
