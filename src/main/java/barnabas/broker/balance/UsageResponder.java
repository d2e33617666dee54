package barnabas.broker.balance;

import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Answers the requests for this broker's usage (rule W2). It keeps nothing between two pages. Thread-safe. */
public final class UsageResponder {
    /** Less than a page of the console waits, so that the partitions of a broker whose disk hangs are still shown. */
    private static final Duration DISK_WITHIN = Duration.ofMillis(500);

    /** Further requests are refused. Each broker of the largest cluster can have one. */
    private static final int WAITING_MAX = 1024;

    private final Supplier<Collection<Replica>> replicas;
    private final DiskSpace disk;
    private final Executor threads;

    UsageResponder(Supplier<Collection<Replica>> replicas, DiskSpace disk, Executor threads) {
        this.replicas = replicas;
        this.disk = disk;
        this.threads = threads;
    }

    /** Answers from now on, at any feature level. */
    public static void serve(ReplicationLinks links, Supplier<Collection<Replica>> replicas, Path dataDir) {
        Executor threads = pool();
        UsageResponder responder =
                new UsageResponder(replicas, new DiskSpace(dataDir.toFile(), threads, DISK_WITHIN), threads);
        links.registerHandler(RequestKind.USAGE.number(), responder::respond);
    }

    /** Two threads, because a disk that hangs holds one. The shared pool for blocking work would hang as a whole. */
    private static Executor pool() {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(2, 2, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(WAITING_MAX), work -> {
                    Thread thread = new Thread(work, "barnabas-usage");
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Only the first page has the disk. */
    CompletionStage<ByteBuffer> respond(ByteBuffer request) {
        TopicIdPartition after = UsagePage.decodeRequest(request);
        CompletionStage<Optional<DiskSpace.Space>> space =
                after == null ? disk.read() : CompletableFuture.completedFuture(Optional.empty());
        return space.thenApplyAsync(known -> page(after, known.orElse(null)).encode(), threads);
    }

    private UsagePage page(@Nullable TopicIdPartition after, DiskSpace.@Nullable Space space) {
        NavigableMap<TopicIdPartition, UsageReport.Led> led = new TreeMap<>(UsagePage.ORDER);
        long replicaBytes = 0;
        boolean more = false;
        for (Replica replica : replicas.get()) {
            if (replica.topicId().equals(Uuid.METADATA_TOPIC_ID)) {
                continue;
            }
            replicaBytes += replica.sizeBytes();
            TopicIdPartition partition = new TopicIdPartition(
                    replica.topicId(), replica.topicPartition().partition());
            Replica.Snapshot state = replica.snapshot();
            if (state.leading() && (after == null || UsagePage.ORDER.compare(partition, after) > 0)) {
                led.put(partition, led(replica, state));
                if (led.size() > UsagePage.PARTITIONS_MAX) {
                    led.pollLastEntry();
                    more = true;
                }
            }
        }
        return new UsagePage(
                space == null ? null : new Usage.Disk(space.sizeBytes(), space.freeBytes(), replicaBytes),
                led,
                more ? led.lastKey() : null);
    }

    private static UsageReport.Led led(Replica replica, Replica.Snapshot state) {
        return new UsageReport.Led(
                state.leaderEpoch(),
                replica.sizeBytes(),
                Math.max(0, state.latestOffset() - state.earliestOffset()),
                replica.bytesIn().total(),
                replica.bytesOut().total(),
                replica.bytesIn().perSecond(),
                replica.bytesOut().perSecond());
    }
}
