package barnabas.it.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.BoundedSourceQueue;
import akka.stream.QueueOfferResult;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer;
import barnabas.client.Consumer.Control;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;

/**
 * A contender of {@code ClientBenchmarkIT}. It takes a turn for each line {@code LOAD TOPIC RECORDS BYTES} of its
 * input, and prints {@link #RESULT} and the figure.
 */
public final class BenchmarkProgram {
    /** What a turn does, and what its figure is. */
    public enum Load {
        /** Records per second. */
        PRODUCE,
        /** Records per second, from a topic that has them already. */
        CONSUME,
        /** The median of the milliseconds from when a record is due until it is read. */
        LATENCY,
        /** Records that are processed a second time while another member joins and leaves. */
        REBALANCE
    }

    public static final String RESULT = "result=";
    public static final int PARTITIONS = 3;

    private static final Duration TURN_MAX = Duration.ofMinutes(1);
    private static final int PER_SECOND = 1_000;
    private static final int WORK_MILLIS = 5;
    private static final int WORK_AT_ONCE = 16;

    private final ActorSystem system = ActorSystem.create("benchmark", Library.config(""));
    private final ProducerSettings<byte[], byte[]> producer;
    private final ConsumerSettings<byte[], byte[]> consumer;
    private final String topic;
    private final int records;
    private final byte[] value;

    private BenchmarkProgram(String bootstrap, String topic, int records, int bytes) {
        this.topic = topic;
        this.records = records;
        value = new byte[bytes];
        new Random(1).nextBytes(value);
        producer = ProducerSettings.create(system, new ByteArraySerializer(), new ByteArraySerializer())
                .withBootstrapServers(bootstrap);
        consumer = ConsumerSettings.create(system, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .withBootstrapServers(bootstrap)
                .withGroupId(UUID.randomUUID().toString())
                .withProperty("auto.offset.reset", "earliest");
    }

    /** The only argument is the address of the broker. */
    public static void main(String[] arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            var turn = new BenchmarkProgram(
                    arguments[0], words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            System.out.println(RESULT + turn.take(Load.valueOf(words[0])));
        }
    }

    private double take(Load load) throws Exception {
        try {
            return switch (load) {
                case PRODUCE -> produce();
                case CONSUME -> consume();
                case LATENCY -> latency();
                case REBALANCE -> rebalance();
            };
        } finally {
            // Nothing of this turn may run during that of the other contender.
            system.terminate();
            got(system.getWhenTerminated());
        }
    }

    private double produce() throws Exception {
        long began = System.nanoTime();
        got(Source.range(1, records)
                .map(number -> new ProducerRecord<byte[], byte[]>(topic, value))
                .runWith(Producer.plainSink(producer), system));
        return perSecondSince(began);
    }

    private double consume() throws Exception {
        long began = System.nanoTime();
        got(first(records).runWith(Sink.ignore(), system));
        return perSecondSince(began);
    }

    private double perSecondSince(long began) {
        return records * 1e9 / (System.nanoTime() - began);
    }

    /** Has an assignment, so that the time to join a group does not count. */
    private Source<ConsumerRecord<byte[], byte[]>, Control> first(int count) {
        Map<TopicPartition, Long> beginnings = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(index -> new TopicPartition(topic, index), index -> 0L));
        return Consumer.plainSource(consumer, Subscriptions.assignmentWithOffset(beginnings))
                .take(count);
    }

    private double latency() throws Exception {
        // At the measured rate alone, Java would need a minute to compile the code of a round trip.
        int leadIn = 3 * records;
        CompletionStage<List<Long>> delays = first(leadIn + records)
                .map(record ->
                        System.nanoTime() - ByteBuffer.wrap(record.value()).getLong())
                .drop(leadIn + records / 5)
                .runWith(Sink.seq(), system);
        BoundedSourceQueue<byte[]> queue = Source.<byte[]>queue(leadIn + records)
                .map(bytes -> new ProducerRecord<byte[], byte[]>(topic, bytes))
                .toMat(Producer.plainSink(producer), Keep.left())
                .run(system);
        offer(queue, leadIn, 10 * PER_SECOND);
        offer(queue, records, PER_SECOND);
        List<Long> sorted = got(delays).stream().sorted().toList();
        return sorted.get(sorted.size() / 2) / 1e6;
    }

    /** Each value begins with the time when it is due. Akka's scheduler ticks every 10 ms, which is too coarse. */
    private void offer(BoundedSourceQueue<byte[]> queue, int count, int perSecond) {
        long began = System.nanoTime();
        for (long number = 0; number < count; number++) {
            long due = began + TimeUnit.SECONDS.toNanos(number) / perSecond;
            byte[] stamped = ByteBuffer.wrap(value.clone()).putLong(due).array();
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            if (!queue.offer(stamped).equals(QueueOfferResult.enqueued())) {
                throw new IllegalStateException("the producer has ended");
            }
        }
    }

    /** The first member processes {@code records} alone, and the second one half as many before it leaves. */
    private double rebalance() throws Exception {
        AtomicBoolean writing = new AtomicBoolean(true);
        AtomicInteger written = new AtomicInteger();
        CompletionStage<Done> feed = Source.repeat(value)
                .throttle(PER_SECOND, Duration.ofSeconds(1))
                .takeWhile(bytes -> writing.get())
                .map(bytes ->
                        new ProducerRecord<byte[], byte[]>(topic, written.getAndIncrement() % PARTITIONS, null, bytes))
                .runWith(Producer.plainSink(producer), system);
        Set<String> distinct = ConcurrentHashMap.newKeySet();
        AtomicInteger byFirst = new AtomicInteger();
        AtomicInteger bySecond = new AtomicInteger();

        DrainingControl<Done> first = member(distinct, byFirst);
        await(() -> byFirst.get() >= records);
        DrainingControl<Done> second = member(distinct, bySecond);
        await(() -> bySecond.get() >= records / 2);
        got(second.drainAndShutdown(system.dispatcher()));

        // The first member gets new records of all partitions only after it has repeated what it must.
        int atLeaving = written.get();
        await(() -> written.get() >= atLeaving + records / 2);
        writing.set(false);
        got(feed);
        await(() -> distinct.size() == written.get());
        got(first.drainAndShutdown(system.dispatcher()));
        return byFirst.get() + bySecond.get() - distinct.size();
    }

    private DrainingControl<Done> member(Set<String> distinct, AtomicInteger processed) {
        // Otherwise Alpakka Kafka would stay in the group for 30 s after it has drained.
        ConsumerSettings<byte[], byte[]> settings =
                Library.isAlpakka() ? consumer.withStopTimeout(Duration.ZERO) : consumer;
        return Consumer.committableSource(settings, Subscriptions.topics(topic))
                .mapAsync(
                        WORK_AT_ONCE,
                        message -> CompletableFuture.supplyAsync(
                                () -> {
                                    processed.incrementAndGet();
                                    distinct.add(message.record().partition() + "@"
                                            + message.record().offset());
                                    return message.committableOffset();
                                },
                                CompletableFuture.delayedExecutor(
                                        WORK_MILLIS, TimeUnit.MILLISECONDS, system.dispatcher())))
                .toMat(Committer.sink(CommitterSettings.create(system)), Consumer::createDrainingControl)
                .run(system);
    }

    private static void await(BooleanSupplier condition) {
        Awaitility.await().atMost(TURN_MAX).until(condition::getAsBoolean);
    }

    private static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(TURN_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }
}
