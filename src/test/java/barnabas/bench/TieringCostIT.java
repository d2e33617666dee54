package barnabas.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Spread;
import barnabas.bench.load.DefaultConsumer;
import barnabas.bench.load.DefaultProducer;
import barnabas.bench.load.SendersOutput;
import barnabas.bench.load.SendersPlan;
import barnabas.bench.load.SteadyProducer;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.store.S3Server;
import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Network;
import barnabas.testkit.network.Way;
import barnabas.testkit.process.Folders;
import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.LocalBroker;
import com.sun.net.httpserver.HttpServer;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What tiered storage costs and saves. docs/internals/benchmarks.md describes the turns. */
@Tag("bench")
@Timeout(3600)
class TieringCostIT {
    private static final int PAIRS = Integer.getInteger("tier.pairs", 5);
    private static final int SECONDS = Integer.getInteger("tier.seconds", 10);
    private static final long WIPED_BYTES = Long.getLong("tier.wiped-mb", 10_000) * 1_000_000;
    private static final int RECORD_BYTES = 1024;
    private static final int PARTITIONS = 6;
    private static final String SEGMENT_BYTES = Integer.toString(16 << 20);
    private static final String TIERED = "remote.storage.enable";
    private static final TopicPartition OLD = new TopicPartition("old", 0);
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private int topics;

    private static Cluster brokers(int count, String... settings) {
        List<String> all = new ArrayList<>(List.of("log.retention-check-interval = 5s"));
        all.addAll(List.of(settings));
        return Cluster.barnabas(count, count == 1 ? "-Xms1g -Xmx1g" : "-Xms512m -Xmx512m", all);
    }

    private String inDirectory() {
        return "tiering.store = \"" + directory + "\"";
    }

    /** Takes turns in the order A B B A, and returns the median of A divided by B. */
    private static double medianRatio(String what, int warmUpPairs, Callable<Double> a, Callable<Double> b)
            throws Exception {
        List<Double> ratios = new ArrayList<>();
        for (int pair = -warmUpPairs; pair < PAIRS; pair++) {
            ratios.add(pair % 2 == 0 ? a.call() / b.call() : 1 / b.call() * a.call());
        }
        return median(what, ratios.subList(warmUpPairs, ratios.size()));
    }

    private static double median(String what, List<Double> values) {
        System.out.printf(
                Locale.ROOT,
                "%s: median %.3f, from %.3f to %.3f%n",
                what,
                Spread.median(values),
                Collections.min(values),
                Collections.max(values));
        return Spread.median(values);
    }

    @Test
    void produceWithADirectory() throws Exception {
        assertThat(produceRatio("tier-produce, directory", inDirectory())).isGreaterThanOrEqualTo(0.7);
    }

    @Test
    void produceWithABucket() throws Exception {
        try (S3Server s3 = S3Server.start()) {
            assertThat(produceRatio("tier-produce, bucket", s3.settings("produce")))
                    .isGreaterThanOrEqualTo(0.7);
        }
    }

    /** Shows the brokers' own cost, as with a server on another machine: this one discards what it gets. */
    @Test
    void produceWithABucketThatCostsNothing() throws Exception {
        HttpServer server = HttpServer.create(LocalBroker.address(0), 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            byte[] empty = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(200, empty.length);
            exchange.getResponseBody().write(empty);
            exchange.close();
        });
        server.start();
        try {
            assertThat(produceRatio(
                            "tier-produce, discarding bucket",
                            S3Server.settings(server.getAddress().getPort(), "produce")))
                    .isGreaterThanOrEqualTo(0.7);
        } finally {
            server.stop(0);
            threads.shutdown();
        }
    }

    private double produceRatio(String what, String store) throws Exception {
        try (Cluster cluster = brokers(3, store)) {
            cluster.start();
            return medianRatio(what, 3, () -> produce(cluster, true), () -> produce(cluster, false));
        }
    }

    /** Returns MB/s. It prints how much was uploaded, because uploads that fall behind would cost nothing. */
    private double produce(Cluster cluster, boolean tiered) throws Exception {
        String topic = "produced-" + topics++;
        cluster.createTopic(
                topic, PARTITIONS, Map.of(TIERED, Boolean.toString(tiered), "segment.bytes", SEGMENT_BYTES));
        SendersOutput output = DefaultProducer.measure(
                new SendersPlan(cluster.bootstrap(), topic, PARTITIONS, 1, RECORD_BYTES, 2, SECONDS));
        TopicPartition first = new TopicPartition(topic, 0);
        double uploaded =
                (cluster.offset(first, OffsetSpec.latestTiered()) + 1.0) / cluster.offset(first, OffsetSpec.latest());
        double megabytes = output.perSecond() * RECORD_BYTES / 1e6;
        System.out.printf(Locale.ROOT, "tiered=%s: %.1f MB/s, %.0f %% uploaded%n", tiered, megabytes, 100 * uploaded);
        assertThat(output.failed()).as(output.because()).isZero();
        cluster.admin().deleteTopics(List.of(topic)).all().get();
        await("the files are gone")
                .until(() -> cluster.broker(1).segments(topic, 0).isEmpty());
        return megabytes;
    }

    /** Writes about so many bytes. With a local retention, it waits until the brokers have no more than that. */
    private static void fill(Cluster cluster, long bytes, long localBytes) throws Exception {
        cluster.createTopic(
                OLD.topic(),
                1,
                Map.of(
                        TIERED,
                        Boolean.toString(localBytes >= 0),
                        "segment.bytes",
                        SEGMENT_BYTES,
                        "local.retention.bytes",
                        Long.toString(localBytes)));
        SplittableRandom random = new SplittableRandom(1); // a store may compress
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("batch.size", 256 << 10))) {
            for (long sent = 0; sent < bytes; sent += RECORD_BYTES) {
                byte[] value = new byte[RECORD_BYTES];
                random.nextBytes(value);
                producer.send(new ProducerRecord<>(OLD.topic(), value));
            }
        }
        assertThat(cluster.offset(OLD, OffsetSpec.latest())).isGreaterThanOrEqualTo(bytes / RECORD_BYTES);
        if (localBytes >= 0) {
            long localStart = (bytes - localBytes - Long.parseLong(SEGMENT_BYTES)) / RECORD_BYTES;
            await().atMost(WAIT_MAX).until(() -> cluster.offset(OLD, OffsetSpec.earliestLocal()) >= localStart);
        }
    }

    @Test
    void readFromAFarBucket() throws Exception {
        int port = FreePorts.take(1).get(0);
        try (S3Server s3 = S3Server.start();
                Network network = new Network();
                Cluster cluster = brokers(1, S3Server.settings(port, "far"))) {
            network.proxy(new Way(Way.CLIENTS, 1, Channel.KAFKA), port, s3.port());
            fill(cluster.start(), 1_000_000_000, 1);
            network.delay(Way.CLIENTS, 1, Duration.ofMillis(100), Channel.KAFKA);
            List<Double> speeds = new ArrayList<>();
            for (int turn = 0; turn < PAIRS; turn++) {
                speeds.add(readOld(cluster, WAIT_MAX));
            }
            assertThat(median("tier-read-far, MB/s", speeds)).isGreaterThanOrEqualTo(60);
        }
    }

    /** Reads what is only in the store, with a consumer's default settings. Returns MB/s. */
    private static double readOld(Cluster cluster, Duration atMost) throws Exception {
        long localStart = cluster.offset(OLD, OffsetSpec.earliestLocal());
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(OLD));
            consumer.seek(OLD, 0);
            long begun = System.nanoTime();
            long records = 0;
            while (consumer.position(OLD) < localStart && System.nanoTime() - begun < atMost.toNanos()) {
                records += consumer.poll(Duration.ofMillis(100)).count();
            }
            return 1e3 * records * RECORD_BYTES / (System.nanoTime() - begun);
        }
    }

    @Test
    void liveTrafficWhileTheStoreHangs() throws Exception {
        try (S3Server s3 = S3Server.start();
                Cluster cluster = brokers(1, s3.settings("hangs"))) {
            fill(cluster.start(), 400_000_000, 1);
            cluster.createTopic(
                    "live",
                    PARTITIONS,
                    Map.of(TIERED, "true", "segment.bytes", "1048576", "local.retention.ms", "5000"));
            Duration turn = Duration.ofSeconds(SECONDS);
            Callable<Double> undisturbed = () -> p99("undisturbed", cluster, () -> {
                Thread.sleep(turn.toMillis());
                return turn;
            });
            Callable<Double> hanging = () -> {
                s3.pause();
                double p99 = p99("the store hangs", cluster, () -> readOld(cluster, turn));
                s3.resume();
                await("uploads have caught up")
                        .until(() -> !cluster.broker(1)
                                .get("/api/topics/live/tiering")
                                .matches("(?s).*\"lagSegments\":[1-9].*"));
                return p99;
            };
            assertThat(medianRatio("tier-isolation", 2, hanging, undisturbed)).isLessThanOrEqualTo(1.5);
        }
    }

    /** The milliseconds from due to acknowledged, at 1,000 records/s. A consumer must get all of them. */
    private static double p99(String what, Cluster cluster, Callable<?> meanwhile) throws Exception {
        Histogram latencies;
        try (DefaultConsumer tail = new DefaultConsumer(cluster.bootstrap(), "live")) {
            SteadyProducer producer = new SteadyProducer(cluster.clients(), "live", 1000);
            try (producer) {
                await("both are connected").until(() -> tail.records() > 1000);
                latencies = producer.during(meanwhile);
            }
            tail.awaitRecords(producer.sent());
        }
        double p99 = latencies.getValueAtPercentile(99) / 1000.0;
        System.out.printf(Locale.ROOT, "%s: p99 %.1f ms%n", what, p99);
        return p99;
    }

    @Test
    void aWipedReplica() throws Exception {
        try (Cluster tiered = brokers(3, inDirectory());
                Cluster plain = brokers(3)) {
            fill(tiered.start(), WIPED_BYTES, WIPED_BYTES / 50);
            fill(plain.start(), WIPED_BYTES, -1);
            assertThat(medianRatio("tier-wiped", 0, () -> wipe("tiered", tiered), () -> wipe("plain", plain)))
                    .isLessThanOrEqualTo(0.1);
        }
    }

    /** Returns the seconds from the broker's start until its replica is in sync. */
    private static double wipe(String what, Cluster cluster) throws Exception {
        Node follower = cluster.node(cluster.leader(OLD.topic(), 0).id() % 3 + 1);
        follower.kill();
        Folders.delete(follower.dataDir());
        await().ignoreExceptions()
                .until(() ->
                        cluster.describe(OLD.topic()).partitions().get(0).isr().size() == 2);
        long launched = System.nanoTime();
        follower.start();
        long started = System.nanoTime();
        cluster.awaitInSync(OLD.topic(), WAIT_MAX);
        double seconds = (System.nanoTime() - started) / 1e9;
        long bytes = cluster.broker(follower.id()).segments(OLD.topic(), 0).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        System.out.printf(
                Locale.ROOT,
                "%s: %.1f s to start, then %.1f s for %d MB%n",
                what,
                (started - launched) / 1e9,
                seconds,
                bytes / 1_000_000);
        await("it is ready")
                .until(() -> cluster.broker(follower.id()).get("/ready").startsWith("OK"));
        return seconds;
    }
}
