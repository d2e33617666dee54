package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import barnabas.client.ClientException;
import barnabas.client.ClientException.Advice;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import barnabas.it.Clients;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Streams with transactions while brokers are killed, and with them partition leaders and coordinators. Each record is
 * processed exactly once, although streams that fail are started again.
 */
@Tag("cluster")
@Tag("shared-cluster")
class TransactionalFailoverIT {
    @RegisterExtension
    private static final SharedCluster shared = new SharedCluster();

    private static final int PARTITIONS = 4;

    private final ActorSystem system = ActorSystem.create(
            "failover",
            ConfigFactory.parseString("akka.loglevel = WARNING").withFallback(ConfigFactory.load("reference.conf")));
    private final Map<String, DrainingControl<Done>> running = new ConcurrentHashMap<>();
    private final Queue<Advice> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger committed = new AtomicInteger();
    private final AtomicLong committedAtNs = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGapNs = new AtomicLong();
    private volatile boolean feeding = true;
    private volatile boolean ending;
    private Cluster cluster;

    @AfterEach
    void close() throws Exception {
        ending = true;
        feeding = false;
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** Copies records until the end, and starts again after each failure. */
    private void copy(String transactionalId) {
        var consumer = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(cluster.bootstrap())
                .withGroupId("copiers")
                .withProperty("auto.offset.reset", "earliest");
        var producer = ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(cluster.bootstrap());
        DrainingControl<Done> control = Transactional.source(consumer, Subscriptions.topics("in"))
                .map(message -> ProducerMessage.single(
                        new ProducerRecord<>(
                                "out",
                                message.record().partition(),
                                "k",
                                message.record().value()),
                        message.partitionOffset()))
                .via(Transactional.flow(producer, transactionalId))
                .toMat(Sink.foreach(result -> onCommitted()), Consumer::createDrainingControl)
                .run(system);
        running.put(transactionalId, control);
        control.streamCompletion().whenComplete((done, failure) -> {
            if (failure != null && !ending) {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                failures.add(((ClientException) cause).advice());
                copy(transactionalId);
            }
        });
    }

    private void onCommitted() {
        committed.incrementAndGet();
        long now = System.nanoTime();
        longestGapNs.accumulateAndGet(now - committedAtNs.getAndSet(now), Math::max);
    }

    private Thread feed() {
        Thread feeder = new Thread(() -> {
            try (Producer<byte[], byte[]> producer = new Clients(cluster.bootstrap()).producer(Map.of())) {
                while (feeding) {
                    for (int i = 0; i < 10; i++) {
                        int number = sent.getAndIncrement();
                        byte[] value = Integer.toString(number).getBytes(StandardCharsets.UTF_8);
                        producer.send(new ProducerRecord<>("in", number % PARTITIONS, null, value));
                    }
                    Thread.sleep(10);
                }
            } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
            }
        });
        feeder.start();
        return feeder;
    }

    private List<Integer> copied() {
        List<Integer> numbers = new ArrayList<>();
        new Clients(cluster.bootstrap(), Map.of("isolation.level", "read_committed"))
                .readAll("out")
                .values()
                .forEach(records -> records.forEach(
                        record -> numbers.add(Integer.parseInt(new String(record.value(), StandardCharsets.UTF_8)))));
        return numbers;
    }

    @Test
    @Timeout(400)
    @Tag("kafka")
    void killedBrokersOfApacheKafkaRepeatAndLoseNothing() throws Exception {
        KafkaNode.assumeInstalled();
        Map<String, String> settings =
                Map.of("offsets.topic.num.partitions", "4", "transaction.state.log.num.partitions", "4");
        try (Cluster kafka = Cluster.kafka(3, settings)) {
            cluster = kafka.start();
            assertThatKilledBrokersRepeatAndLoseNothing();
        }
    }

    @Test
    @Timeout(400)
    void killedBrokersRepeatAndLoseNothing() throws Exception {
        cluster = shared.take();
        assertThatKilledBrokersRepeatAndLoseNothing();
    }

    private void assertThatKilledBrokersRepeatAndLoseNothing() throws Exception {
        cluster.createTopic("in", PARTITIONS, Map.of());
        cluster.createTopic("out", PARTITIONS, Map.of());
        Thread feeder = feed();
        copy("first");
        copy("second");
        List<Duration> gaps = new ArrayList<>();
        for (int partition = 0; partition < 2; partition++) {
            awaitMore(2000);
            longestGapNs.set(0);
            Node killed = cluster.leader("out", partition);
            killed.kill();
            awaitMore(5000);
            gaps.add(Duration.ofNanos(longestGapNs.get()));
            killed.start();
            cluster.awaitInSync("out", Duration.ofSeconds(60));
        }
        feeding = false;
        feeder.join();
        await("all records are copied").atMost(Duration.ofSeconds(60)).until(() -> committed.get() >= sent.get());
        ending = true;
        for (DrainingControl<Done> control : running.values()) {
            control.drainAndShutdown(system.dispatcher()).toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
        System.out.println("transactions: longest times without a commit=" + gaps + " failures=" + failures);
        assertThat(copied().stream().sorted().toList())
                .isEqualTo(IntStream.range(0, sent.get()).boxed().toList());
        assertThat(failures).doesNotContain(Advice.GIVE_UP);
    }

    private void awaitMore(int records) {
        int until = committed.get() + records;
        await("more records are copied").atMost(Duration.ofSeconds(60)).until(() -> committed.get() >= until);
    }
}
