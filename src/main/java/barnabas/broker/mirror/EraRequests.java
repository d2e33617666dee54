package barnabas.broker.mirror;

import barnabas.controller.ControllerApi;
import barnabas.metadata.EraChange;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.partition.CopyTarget;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the controller for new eras, for the mirrored partitions that this broker leads and whose voters have to change (rule
 * Y5). A request that is lost or refused is repeated by the next check, here or on the next leader. One thread calls it.
 */
final class EraRequests {
    private static final Logger LOG = LoggerFactory.getLogger(EraRequests.class);

    /** So many elections begin at once, and the request to the controller stays small. */
    private static final int PARTITIONS_MAX = 200;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final MirrorParts parts;
    private final ControllerApi controller;

    private MetadataImage image = MetadataImage.EMPTY;

    /** The partitions of {@link #image} that have a replica here, and other voters than they should have. */
    private Map<PartitionId, PartitionImage> changing = Map.of();

    private CompletableFuture<?> lastCheck = CompletableFuture.completedFuture(null);

    /** The refusal that was logged last. The same one comes again with each check. */
    private volatile String lastWarning = "";

    EraRequests(MirrorParts parts, ControllerApi controller) {
        this.parts = parts;
        this.controller = controller;
    }

    void check() {
        followMetadata();
        if (changing.isEmpty() || !lastCheck.isDone()) {
            return;
        }
        List<CompletableFuture<Optional<MirrorChange>>> answers = new ArrayList<>();
        changing.forEach((id, partition) -> answers.add(askLeader(id, partition)));
        lastCheck = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenComposeAsync(
                        all -> request(answers.stream()
                                .flatMap(answer -> answer.join().stream())
                                .limit(PARTITIONS_MAX)
                                .toList()),
                        parts.system().executionContext())
                .orTimeout(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void followMetadata() {
        MetadataImage newest = parts.cluster().image();
        if (newest.equals(image)) {
            return;
        }
        image = newest;
        changing = new HashMap<>();
        for (String mirror : image.mirrors().keySet()) {
            for (TopicImage topic : image.topicsOf(mirror)) {
                topic.partitions().stream()
                        .filter(partition ->
                                partition.replicas().contains(parts.cluster().self()))
                        .filter(partition -> EraChange.isNeeded(image, partition))
                        .forEach(partition -> changing.put(
                                new PartitionId(topic.name(), partition.partition(), topic.id()), partition));
            }
        }
    }

    private CompletableFuture<Optional<MirrorChange>> askLeader(PartitionId id, PartitionImage partition) {
        Replica replica = parts.replicas().find(id);
        CopyTarget leader = replica != null && replica.leads() ? replica.copyTarget() : CopyTarget.NONE;
        return leader.nextVoters()
                .thenApply(answer -> answer.<MirrorChange>map(next -> new MirrorChange.BeginEra(
                        id.topicId(),
                        id.partition(),
                        next.epoch(),
                        partition.epoch(),
                        next.voters().stream()
                                .map(voter -> new PartitionImage.Founder(voter.broker(), voter.directoryId()))
                                .toList())))
                .toCompletableFuture();
    }

    private CompletionStage<Void> request(List<MirrorChange> changes) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : controller.changeMirrors(changes, TIMEOUT).thenAccept(this::warnOfUsedUpEras);
    }

    /** All other refusals come from requests that a change has overtaken. */
    private void warnOfUsedUpEras(List<Outcome> outcomes) {
        for (Outcome outcome : outcomes) {
            String message = String.valueOf(outcome.message());
            if (outcome.error() == Errors.POLICY_VIOLATION && !message.equals(lastWarning)) {
                lastWarning = message;
                LOG.warn("{}", message);
            }
        }
    }
}
