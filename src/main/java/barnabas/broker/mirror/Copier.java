package barnabas.broker.mirror;

import akka.Done;
import barnabas.client.consume.Chunk;
import barnabas.client.consume.Fetcher;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import barnabas.controller.ControllerApi;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirroredTopic;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the records of one mirror into the partitions that this broker leads (rule Y6). It runs in an actor of the client,
 * together with its connections. Only {@link #start}, {@link #statuses} and {@link #stop} may be called from outside.
 */
final class Copier implements ClientActor.Client, Fetcher.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

    /** A new leader begins to copy after this time at the latest. */
    private static final Duration TICK = Duration.ofMillis(200);

    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(10);

    private final String mirror;
    private final MirrorParts parts;
    private final ControllerApi controller;
    private final ClientActor actor;
    private final SourceConnection source;
    private final FetchedBytes memory = new FetchedBytes();
    private final Map<TopicPartition, PartitionCopier> partitions = new HashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;

    /** The partitions of {@link #image} that are to be copied, and have a replica on this broker. */
    private Map<PartitionId, MirroredTopic> hosted = Map.of();

    private boolean isReporting;
    private volatile boolean hasEnded;

    private Copier(String mirror, WatchedSource file, MirrorParts parts, ControllerApi controller) {
        this.mirror = mirror;
        this.parts = parts;
        this.controller = controller;
        this.actor = new ClientActor(ClientRuntime.of(parts.system()));
        this.source = new SourceConnection(actor, file, this);
    }

    static Copier start(String mirror, WatchedSource file, MirrorParts parts, ControllerApi controller) {
        Copier copier = new Copier(mirror, file, parts, controller);
        copier.actor.start(copier);
        return copier;
    }

    /** Does not complete if the copier has ended. */
    CompletableFuture<Map<PartitionId, CopyStatus>> statuses() {
        return CompletableFuture.supplyAsync(
                () -> partitions.values().stream()
                        .collect(Collectors.toMap(PartitionCopier::id, PartitionCopier::status)),
                actor::execute);
    }

    void stop() {
        actor.execute(actor::stop);
    }

    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public void onStarted() {
        onTick();
    }

    private void onTick() {
        if (source.reopenIfDue()) {
            partitions.values().forEach(PartitionCopier::fetchAgain);
        }
        followMetadata();
        followLeaderships();
        partitions.values().forEach(PartitionCopier::onTick);
        reportStops();
        actor.after(TICK, this::onTick);
    }

    private void followMetadata() {
        MetadataImage newest = parts.cluster().image();
        if (newest.equals(image)) {
            return;
        }
        image = newest;
        hosted = new HashMap<>();
        for (TopicImage topic : image.topicsOf(mirror)) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.isMirrored()
                        && topic.stopOf(partition.partition()) == null
                        && partition.replicas().contains(parts.cluster().self())) {
                    hosted.put(
                            new PartitionId(topic.name(), partition.partition(), topic.id()),
                            Objects.requireNonNull(topic.mirrored()));
                }
            }
        }
    }

    private void followLeaderships() {
        for (Iterator<PartitionCopier> all = partitions.values().iterator(); all.hasNext(); ) {
            PartitionCopier partition = all.next();
            Replica leader = leader(partition.id());
            // A stop stays until the metadata have it, so that no later leadership here copies on.
            boolean isCurrent = partition.stop() != null || (leader != null && partition.isOfLeadership(leader));
            if (!isCurrent || !hosted.containsKey(partition.id())) {
                partition.close();
                all.remove();
            }
        }
        hosted.forEach((id, topic) -> {
            Replica leader = leader(id);
            if (leader != null) {
                partitions.computeIfAbsent(
                        new TopicPartition(id.topic(), id.partition()),
                        name -> new PartitionCopier(id, topic, leader, parts, source));
            }
        });
    }

    /** Null unless this broker leads the partition. */
    private @Nullable Replica leader(PartitionId id) {
        Replica replica = parts.replicas().find(id);
        return replica != null && replica.leads() ? replica : null;
    }

    /** The next tick repeats what the metadata do not have by then. */
    private void reportStops() {
        List<MirrorChange> stops = new ArrayList<>();
        for (PartitionCopier partition : partitions.values()) {
            String reason = partition.stop();
            if (reason != null) {
                stops.add(new MirrorChange.Stop(
                        partition.id().topicId(), partition.id().partition(), reason));
            }
        }
        if (!stops.isEmpty() && !isReporting) {
            isReporting = true;
            controller
                    .changeMirrors(stops, CONTROLLER_TIMEOUT)
                    .whenComplete((outcomes, failure) -> actor.execute(() -> isReporting = false));
        }
    }

    // The fetcher has only partitions that are copied.

    private PartitionCopier copier(TopicPartition partition) {
        return Objects.requireNonNull(partitions.get(partition));
    }

    @Override
    public void onFetched(TopicPartition partition) {
        // The response follows.
    }

    @Override
    public void onResponse(TopicPartition partition, Fetcher.Response response) {
        Fetcher fetcher = source.fetcher();
        Chunk chunk = fetcher.take(partition);
        if (chunk == null) {
            copier(partition).onResponse(response, () -> {});
            return;
        }
        byte[] bytes = response.batches().array();
        memory.hold(bytes);
        copier(partition).onResponse(response, () -> {
            memory.release(bytes);
            fetcher.release(chunk);
            source.resume();
        });
    }

    @Override
    public void onLocated(TopicPartition partition) {
        copier(partition).onLocated(source.fetcher().position(partition));
    }

    @Override
    public void onFailed(TopicPartition partition, Failure failure) {
        copier(partition).onFailed(failure);
    }

    @Override
    public void onDelayed(TopicPartition partition, String reason) {
        copier(partition).onDelayed(reason);
    }

    @Override
    public Uuid requiredTopicId(TopicPartition partition) {
        return copier(partition).sourceId();
    }

    @Override
    public int responseBytesMax() {
        return memory.nextResponseMax(source.sourceBrokers());
    }

    @Override
    public CompletionStage<Done> drain() {
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public void onStopped(@Nullable Failure failure) {
        hasEnded = true;
        source.close();
        if (failure != null && failure.cause() != null) {
            LOG.error("mirror={} has stopped copying on this broker, and starts again", mirror, failure.cause());
        }
    }
}
