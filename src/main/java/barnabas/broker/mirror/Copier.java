package barnabas.broker.mirror;

import akka.Done;
import barnabas.client.consume.Chunk;
import barnabas.client.consume.Fetcher;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import barnabas.controller.ControllerApi;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.Throttle;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the records of one mirror into the partitions that this broker leads (rule Y6). It runs in an actor of the client,
 * together with its connections. Only {@link #start}, {@link #statuses}, {@link #bytesByTopic} and {@link #stop} may be called from outside.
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
    private final Throttle throttle = new Throttle();
    private final FullDisks fullDisks;
    private final Map<TopicPartition, PartitionCopier> partitions = new HashMap<>();
    private final Map<String, Long> bytesByTopic = new ConcurrentHashMap<>();

    private MetadataImage image = MetadataImage.EMPTY;

    /** The partitions of {@link #image} that are to be copied, and whose replica on this broker does not lead. */
    private Map<PartitionId, MirroredTopic> notLed = new HashMap<>();

    /** The brokers that share a partition of the mirror with this one. */
    private Set<BrokerId> replicaBrokers = Set.of();

    /** Why nothing is fetched at all; null while the mirror is not paused (rule Y13). */
    private @Nullable String pause;

    private long seenLeadershipChanges;
    private boolean gotRecordsSinceTick;
    private boolean hasWaitingPartitions;
    private boolean isReporting;
    private volatile boolean hasEnded;

    private Copier(
            String mirror, WatchedSource file, FullDisks fullDisks, MirrorParts parts, ControllerApi controller) {
        this.mirror = mirror;
        this.fullDisks = fullDisks;
        this.parts = parts;
        this.controller = controller;
        this.actor = new ClientActor(ClientRuntime.of(parts.system()));
        this.source = new SourceConnection(actor, file, this);
    }

    static Copier start(
            String mirror, WatchedSource file, FullDisks fullDisks, MirrorParts parts, ControllerApi controller) {
        Copier copier = new Copier(mirror, file, fullDisks, parts, controller);
        copier.actor.start(copier);
        return copier;
    }

    /** Does not complete if the copier has ended. */
    CompletableFuture<Map<PartitionId, CopyStatus>> statuses() {
        return CompletableFuture.supplyAsync(
                () -> partitions.values().stream().collect(Collectors.toMap(PartitionCopier::id, this::status)),
                actor::execute);
    }

    private CopyStatus status(PartitionCopier partition) {
        return pause == null ? partition.status() : partition.status().waitingFor(pause);
    }

    Map<String, Long> bytesByTopic() {
        return Map.copyOf(bytesByTopic);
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
        long changes = parts.replicas().leadershipChanges();
        if (followMetadata() || changes != seenLeadershipChanges) {
            seenLeadershipChanges = changes;
            followLeaderships();
        }
        followLimits();
        parts.earlierSchemaIds().current(); // so that they are known when records arrive
        partitions.values().forEach(PartitionCopier::onTick);
        reportStops();
        reportWaiting();
        actor.after(TICK, this::onTick);
    }

    private void followLimits() {
        boolean wasHeldBack = responseBytesMax() == 0;
        boolean wasPaused = pause != null;
        MirrorImage settings = image.mirrors().get(mirror);
        long bytesPerSecond = settings == null ? 0 : settings.throttle();
        throttle.advance(bytesPerSecond, actor.nowMs());
        pause = bytesPerSecond == 0
                ? "the mirror is paused with --throttle 0"
                : fullDisks.current(gotRecordsSinceTick).stream()
                        .filter(replicaBrokers::contains)
                        .findFirst()
                        .map(broker -> "the disk of broker " + broker + " is fuller than barnabas.balance.disk-limit")
                        .orElse(null);
        gotRecordsSinceTick = false;
        if (pause != null && !wasPaused) {
            partitions.values().forEach(PartitionCopier::onPaused);
        }
        if (wasHeldBack) {
            partitions.values().forEach(PartitionCopier::onHeldBack);
            source.resume();
        }
    }

    /** One event stands for all partitions, which mostly wait for the same reason. */
    private void reportWaiting() {
        Optional<String> reason = partitions.values().stream()
                .filter(partition -> partition.stop() == null)
                .map(partition -> pause == null ? partition.waitsFor() : pause)
                .filter(Objects::nonNull)
                .findFirst();
        if (reason.isPresent() && !hasWaitingPartitions) {
            parts.events()
                    .emit(Event.of(EventKind.MIRROR_WAITING, parts.clock().millis(), reason.get())
                            .with("mirror", mirror));
        }
        hasWaitingPartitions = reason.isPresent();
    }

    /** Returns whether the metadata have changed. */
    private boolean followMetadata() {
        MetadataImage newest = parts.cluster().image();
        if (newest.equals(image)) {
            return false;
        }
        image = newest;
        bytesByTopic.keySet().removeIf(topic -> image.topic(topic) == null);
        Map<PartitionId, MirroredTopic> hosted = new HashMap<>();
        replicaBrokers = new HashSet<>();
        for (TopicImage topic : image.topicsOf(mirror)) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.isMirrored()
                        && topic.stopOf(partition.partition()) == null
                        && partition.replicas().contains(parts.cluster().self())) {
                    replicaBrokers.addAll(partition.replicas());
                    hosted.put(
                            new PartitionId(topic.name(), partition.partition(), topic.id()),
                            Objects.requireNonNull(topic.origin()));
                }
            }
        }
        dropPartitions(partition -> !hosted.containsKey(partition.id()));
        partitions.values().forEach(partition -> hosted.remove(partition.id()));
        notLed = hosted;
        return true;
    }

    private void followLeaderships() {
        // A stop stays until the metadata have it, so that no later leadership here copies on.
        dropPartitions(partition -> partition.stop() == null && !partition.isStillLeader());
        notLed.entrySet().removeIf(partition -> beginIfLeader(partition.getKey(), partition.getValue()));
    }

    private void dropPartitions(Predicate<PartitionCopier> isOver) {
        for (Iterator<PartitionCopier> all = partitions.values().iterator(); all.hasNext(); ) {
            PartitionCopier partition = all.next();
            if (isOver.test(partition)) {
                partition.close();
                all.remove();
                notLed.put(partition.id(), partition.topic());
            }
        }
    }

    private boolean beginIfLeader(PartitionId id, MirroredTopic topic) {
        Replica replica = parts.replicas().find(id);
        if (replica == null || !replica.leads()) {
            return false;
        }
        partitions.put(
                new TopicPartition(id.topic(), id.partition()), new PartitionCopier(id, topic, replica, parts, source));
        return true;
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
        gotRecordsSinceTick = true;
        throttle.onFetched(chunk.bytes());
        bytesByTopic.merge(partition.topic(), (long) chunk.bytes(), Long::sum);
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
    public boolean waitsForBacklog() {
        return true;
    }

    @Override
    public int responseBytesMax() {
        return pause != null ? 0 : Math.min(throttle.nextResponseMax(), memory.nextResponseMax(source.sourceBrokers()));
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
