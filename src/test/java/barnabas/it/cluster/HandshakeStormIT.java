package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients without a certificate begin TLS handshakes as fast as they can. That costs them nothing, and a broker a
 * signature each time.
 */
@Tag("system")
class HandshakeStormIT {
    private static final String TOPIC = "healthy";
    private static final int CLIENTS = 2;
    private static final int PER_SECOND = 500;
    private static final Duration PHASE = Duration.ofSeconds(10);
    private static final int ROUNDS = 3;

    private Cluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = Cluster.encryptedBarnabas(3, "-Xmx384m", List.of());
        cluster.start();
        cluster.createTopic(TOPIC, 3, Map.of());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aProducerHardlyNoticesAStormOfHandshakes() throws Exception {
        Histogram calm = new ConcurrentHistogram(3);
        Histogram stormy = new ConcurrentHistogram(3);
        AtomicInteger begun = new AtomicInteger();
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("linger.ms", 0))) {
            // The compilers need some seconds for signatures, too.
            produceInStorm(producer, new ConcurrentHistogram(3), new AtomicInteger());
            produceInStorm(producer, new ConcurrentHistogram(3), new AtomicInteger());
            Map<Integer, Integer> before = LeaderEpochs.of(cluster, TOPIC);
            for (int round = 0; round < ROUNDS; round++) {
                produce(producer, calm);
                produceInStorm(producer, stormy, begun);
            }
            assertThat(LeaderEpochs.of(cluster, TOPIC)).isEqualTo(before);
        }
        double ratio = stormy.getValueAtPercentile(99) / (double) calm.getValueAtPercentile(99);
        System.out.printf(
                Locale.ROOT,
                "handshakes begun=%d/s, p50 %.1f -> %.1f ms, p99 %.1f -> %.1f ms, ratio=%.2f%n",
                begun.get() / (ROUNDS * PHASE.toSeconds()),
                calm.getValueAtPercentile(50) / 1e3,
                stormy.getValueAtPercentile(50) / 1e3,
                calm.getValueAtPercentile(99) / 1e3,
                stormy.getValueAtPercentile(99) / 1e3,
                ratio);
        assertThat(begun.get()).isPositive();
        assertThat(ratio).isLessThanOrEqualTo(1.5);
    }

    private void produceInStorm(Producer<byte[], byte[]> producer, Histogram latencies, AtomicInteger begun)
            throws InterruptedException {
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (int i = 0; i < CLIENTS; i++) {
                int broker = 1 + i;
                clients.submit(() -> storm(broker, over, begun));
            }
            produce(producer, latencies);
        } finally {
            over.set(true);
            clients.shutdown();
            assertThat(clients.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Measures from the moment at which a record was due to its acknowledgement, in microseconds. */
    private static void produce(Producer<byte[], byte[]> producer, Histogram latencies) {
        long every = TimeUnit.SECONDS.toNanos(1) / PER_SECOND;
        long begun = System.nanoTime();
        for (long due = begun; due - begun < PHASE.toNanos(); due += every) {
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            long from = due;
            producer.send(
                    new ProducerRecord<>(TOPIC, new byte[1024]),
                    (metadata, failure) -> latencies.recordValue((System.nanoTime() - from) / 1000));
        }
        producer.flush();
    }

    private Void storm(int broker, AtomicBoolean over, AtomicInteger begun) throws Exception {
        String[] address = cluster.node(broker).bootstrap().split(":");
        byte[] hello = clientHello();
        while (!over.get()) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
                socket.setSoTimeout(10_000);
                socket.getOutputStream().write(hello);
                socket.getInputStream().read(); // the broker has signed its answer
                begun.incrementAndGet();
            } catch (IOException refused) {
                // There are too many handshakes. The next one may have more luck.
            }
        }
        return null;
    }

    private static byte[] clientHello() throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, null, null);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        byte[] bytes = new byte[hello.position()];
        hello.flip().get(bytes);
        return bytes;
    }
}
