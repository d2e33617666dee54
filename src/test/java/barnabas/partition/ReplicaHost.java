package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.config.TopicSettings.TimestampType;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.events.Event;
import barnabas.it.LiveFiles;
import barnabas.journal.OpenLog;
import barnabas.journal.OpenLogs;
import barnabas.journal.PartitionJournals;
import barnabas.journal.PartitionPersistenceId;
import barnabas.log.CleanerSettings;
import barnabas.log.Flusher;
import barnabas.log.LogCleaner;
import barnabas.log.SegmentFiles;
import barnabas.log.WallClock;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.FlakyStateLog;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.file.SpareSpace;
import barnabas.log.flush.FlushLogs;
import barnabas.log.producer.Producers;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.records.WireBytes;
import barnabas.replication.ReplicationLinks;
import barnabas.store.DirectoryStore;
import barnabas.tier.SmallBlocks;
import barnabas.tier.TieredStorage;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;

/** A data directory with a journal. Its replicas run without Akka's cluster sharding. */
final class ReplicaHost implements ReplicaRegistry, AutoCloseable {
    static final int PATIENCE_SECONDS = 20;
    static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(7, 7));

    final ActorTestKit kit;
    final ReplicaContext shared;
    final ReplicaStorage storage;
    final BlockingQueue<Replica> opened = new LinkedBlockingQueue<>();
    final BlockingQueue<Replica> closed = new LinkedBlockingQueue<>();
    final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochMilli(1_000_000));
    final AtomicBoolean clockTrusted = new AtomicBoolean(true);
    final BlockingQueue<Event> happened = new LinkedBlockingQueue<>();

    /** The test answers these for the controller (rule U20). */
    final Queue<CompletableFuture<Boolean>> switchOffQuestions = new ConcurrentLinkedQueue<>();

    final FlakyStateLog stateLog;

    /** Called for each event, on the thread that reports it. */
    volatile Consumer<Event> onEvent = event -> {};

    /** The throttle for replicas that do not vote yet, in bytes per second. Tests may change it at any time. */
    final AtomicReference<Long> feedRate = new AtomicReference<>(FeedThrottle.UNLIMITED);

    /** Answers the leader's questions about transactions. Tests may replace it at any time. */
    volatile TransactionCoordination coordination = TransactionCoordination.NONE;

    /** The first epoch of the newest era in this broker's metadata; 0 for an ordinary partition. */
    volatile int era;

    /** The feature level that tiering sees. */
    volatile int levelOfStore = FeatureLevel.NEWEST;

    private final ExecutorService blocking = Executors.newFixedThreadPool(3);

    /** A broker without others. It is the only voter of its partitions. */
    ReplicaHost(Path dir) {
        this(dir, new BrokerId(1), new MemoryLinks().of(new BrokerId(1)), new AtomicReference<>(Membership.NONE));
    }

    /** @param initialVoters the first voters of every partition; if there are none, this broker is the only one */
    ReplicaHost(Path dir, BrokerId broker, ReplicationLinks links, AtomicReference<Membership> initialVoters) {
        kit = ActorTestKit.create(ConfigFactory.parseString("""
                        akka.actor.allow-java-serialization = off
                        akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                        akka.actor.testkit.typed.single-expect-default = 20s
                        """)
                .withFallback(PartitionJournals.config(dir))
                .withFallback(ConfigFactory.load()));
        DataDirectory directory = DataDirectory.open(dir, broker, Optional.empty());
        directory.raiseFormat(FeatureLevel.NEWEST);
        stateLog = new FlakyStateLog(directory);
        shared = new ReplicaContext(
                kit.system(),
                broker,
                directory,
                stateLog.log(),
                new SegmentFiles(SegmentFiles.OPEN_MAX, new SpareSpace(dir, "partitions.spare")),
                new Flusher(2),
                FlushLogs.of(directory, stateLog.log()),
                new AtomicLong(),
                new LogCleaner(CleanerSettings.DEFAULT),
                blocking,
                this,
                links,
                id -> founders(initialVoters.get()),
                id -> era == 0 ? Optional.empty() : Optional.of(new MirrorEra("old", era, initialVoters.get())),
                new FeedThrottle(rates()),
                new FeedMemory(1 << 20),
                event -> {
                    onEvent.accept(event);
                    happened.add(event);
                },
                clock(),
                Producers.limits(100, Duration.ofHours(1)),
                request -> coordination.join(request),
                SmallBlocks.storage(
                        new DirectoryStore(storeOf(dir)),
                        new TieredStorage.Broker(
                                broker,
                                () -> "cluster",
                                List::of,
                                topic -> askWhetherSwitchedOff(),
                                () -> levelOfStore,
                                happened::add,
                                clock())));
        storage = new ReplicaStorage(shared, ORDERS);
    }

    private CompletableFuture<Boolean> askWhetherSwitchedOff() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        switchOffQuestions.add(answer);
        return answer;
    }

    /** Hosts whose directories are in the same folder share it. It exists only if a test creates it. */
    static Path storeOf(Path dir) {
        return dir.resolveSibling("store");
    }

    private WallClock clock() {
        return new WallClock() {
            @Override
            public Instant instant() {
                return now.get();
            }

            @Override
            public OptionalLong trustedMillis() {
                return clockTrusted.get() ? OptionalLong.of(millis()) : OptionalLong.empty();
            }
        };
    }

    ReplicaId self() {
        return shared.self();
    }

    private Membership founders(Membership of) {
        if (of.size() == 0) {
            return new Membership(List.of(self()));
        }
        return of.contains(self()) ? of : Membership.NONE;
    }

    private FeedThrottle.Rates rates() {
        return new FeedThrottle.Rates() {
            @Override
            public long leader(PartitionId partition) {
                return feedRate.get();
            }

            @Override
            public long follower(PartitionId partition, BrokerId to) {
                return FeedThrottle.UNLIMITED;
            }

            @Override
            public long balancer(PartitionId partition) {
                return FeedThrottle.UNLIMITED;
            }
        };
    }

    static TopicSettings settings(Flush flush) {
        return settings(flush, Cleanup.DELETE, 1, 1 << 20);
    }

    /** Retention keeps only the last segment. */
    static TopicSettings settings(Flush flush, Cleanup cleanup, int minInsyncReplicas, int segmentBytes) {
        return new TopicSettings(
                cleanup,
                flush,
                TimestampType.CREATE_TIME,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                1 << 20,
                TopicSettings.ANY_RECORD_BYTES,
                minInsyncReplicas,
                segmentBytes,
                Duration.ofDays(7),
                4096,
                1,
                -1,
                TopicSettings.Compaction.DEFAULT,
                TopicSettings.Compression.PRODUCER,
                TopicSettings.Tiering.OFF);
    }

    /** Segments of 1,000 bytes. */
    static TopicSettings withRetention(long bytes, TopicSettings.Tiering tiering) {
        return withRetention(settings(Flush.ACKED, Cleanup.DELETE, 1, 1000), bytes, -1, tiering);
    }

    /** Segments of 100 bytes, which are deleted an hour after their newest record. */
    static TopicSettings keptForAnHour() {
        return withRetention(
                settings(Flush.ACKED, Cleanup.DELETE, 1, 100),
                -1,
                Duration.ofHours(1).toMillis(),
                TopicSettings.Tiering.OFF);
    }

    private static TopicSettings withRetention(
            TopicSettings settings, long bytes, long ageMs, TopicSettings.Tiering tiering) {
        return new TopicSettings(
                settings.cleanup(),
                settings.flush(),
                settings.timestampType(),
                settings.timestampBeforeMaxMs(),
                settings.timestampAfterMaxMs(),
                settings.maxMessageBytes(),
                settings.maxDecompressedMessageBytes(),
                settings.minInsyncReplicas(),
                settings.segmentBytes(),
                settings.segmentAge(),
                settings.indexIntervalBytes(),
                bytes,
                ageMs,
                settings.compaction(),
                settings.compression(),
                tiering);
    }

    /** A compacted topic for which a compaction is always due. Tombstones stay for one second. */
    static TopicSettings compacted(int minInsyncReplicas, int segmentBytes) {
        TopicSettings settings = settings(Flush.ACKED, Cleanup.COMPACT, minInsyncReplicas, segmentBytes);
        return new TopicSettings(
                settings.cleanup(),
                settings.flush(),
                settings.timestampType(),
                settings.timestampBeforeMaxMs(),
                settings.timestampAfterMaxMs(),
                settings.maxMessageBytes(),
                settings.maxDecompressedMessageBytes(),
                settings.minInsyncReplicas(),
                settings.segmentBytes(),
                settings.segmentAge(),
                settings.indexIntervalBytes(),
                settings.retentionBytes(),
                settings.retentionMs(),
                new TopicSettings.Compaction(0, 0, Long.MAX_VALUE, 1_000),
                settings.compression(),
                TopicSettings.Tiering.OFF);
    }

    ActorRef<ReplicaCommand> start(TopicSettings settings) {
        return kit.spawn(Behaviors.supervise(PartitionReplica.create(shared, ORDERS, settings))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(10), Duration.ofMillis(10), 0)));
    }

    /** Starts a replica, and waits until it leads. */
    Replica open(Flush flush) {
        start(settings(flush));
        return nextOpened();
    }

    /** Waits until the next replica has opened its log and leads. */
    Replica nextOpened() {
        Replica replica = next(opened);
        CountDownLatch leads = new CountDownLatch(1);
        awaitLead(replica, leads);
        assertThat(await(leads)).as("the replica leads").isTrue();
        return replica;
    }

    private static void awaitLead(Replica replica, CountDownLatch leads) {
        replica.awaitChange(() -> awaitLead(replica, leads));
        if (replica.snapshot().leading()) {
            leads.countDown();
        }
    }

    static <T> T next(BlockingQueue<T> queue) {
        try {
            T next = queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing arrived in time");
            }
            return next;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void stop(ActorRef<ReplicaCommand> replica) {
        replica.tell(new ReplicaCommand.Stop());
        awaitEnd(replica);
    }

    void awaitEnd(ActorRef<ReplicaCommand> replica) {
        TestProbe<Object> probe = kit.createTestProbe();
        probe.expectTerminated(replica, Duration.ofSeconds(PATIENCE_SECONDS));
    }

    static CompletableFuture<ProduceResult> send(Replica replica, int acks, ByteBuffer batch) {
        return replica.produce(batch, (short) acks, 60_000).toCompletableFuture();
    }

    static ProduceResult produce(Replica replica, int acks, ByteBuffer batch) {
        return result(send(replica, acks, batch));
    }

    static <T> T result(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    OpenLog log() {
        return OpenLogs.get(kit.system())
                .find(new PartitionPersistenceId(
                        shared.brokerId(), ORDERS.topic(), ORDERS.partition(), ORDERS.topicId()))
                .orElseThrow();
    }

    /** Blocks all writes until {@code resume} is counted down. */
    void holdWrites(CountDownLatch resume) {
        CountDownLatch held = new CountDownLatch(1);
        log().exclusively(log -> {
            held.countDown();
            return await(resume);
        });
        await(held);
    }

    static boolean await(CountDownLatch latch) {
        try {
            return latch.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The contents of the segments, once the write cache has passed all on to them. */
    byte[] segments() {
        Awaitility.await("the write cache is empty")
                .until(() -> shared.flushLog().writeCache().bytes() == 0);
        return LiveFiles.contents(folder());
    }

    /** The batches of a fetch, from memory or from their file. */
    static ByteBuffer batchesOf(FetchResult fetched) throws IOException {
        return fetched.batches() instanceof WireBytes.InFile file
                ? file.read(0, file.size()).rewind()
                : fetched.records();
    }

    Path folder() {
        return shared.directory().folder(PartitionFolder.of(ORDERS));
    }

    @Override
    public void starting(PartitionId partition, ActorRef<ReplicaCommand> replica) {}

    @Override
    public void opened(Replica replica) {
        opened.add(replica);
    }

    @Override
    public void closed(Replica replica) {
        closed.add(replica);
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
        shared.flushLog().close();
        shared.flusher().close();
        shared.cleaner().close();
        shared.stateLog().close();
        blocking.shutdown();
        shared.directory().close();
    }
}
