package barnabas.bench.load;

import barnabas.bench.figures.Histograms;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures the time from the moment at which records are due until they are read. The schedule does not wait for
 * responses, so a record that is sent late because of a slow broker counts from the moment at which it was due. Each
 * record must be read once, and the records of a partition in order. Prints one line, a {@link ProbeOutput}.
 */
public final class Probe {
    private static final int RECORD_BYTES = 1024;
    private static final Duration READ_MAX = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);

    /** The highest latency in microseconds. Higher ones are recorded as this value. */
    private static final long LONGEST = TimeUnit.MINUTES.toMicros(2);

    private static final int DIGITS = 3;

    /**
     * The parameters of the program.
     *
     * @param hasKeys whether a producer with its default settings sends records with random keys. If not, each record is
     *     sent at once, to the partitions in turn
     * @param perSecond records per second
     * @param commitMs how often the producer commits a transaction; 0 without transactions
     * @param warmUpSeconds the duration of the warm-up. Its records are checked, but their latencies do not count
     * @param seconds the longest duration after the warm-up. The program also ends when its input ends
     */
    public record Plan(
            String bootstrap,
            String topic,
            int partitions,
            boolean hasKeys,
            int perSecond,
            int commitMs,
            int warmUpSeconds,
            int seconds) {
        public List<String> arguments() {
            return List.of(
                    bootstrap,
                    topic,
                    Integer.toString(partitions),
                    Boolean.toString(hasKeys),
                    Integer.toString(perSecond),
                    Integer.toString(commitMs),
                    Integer.toString(warmUpSeconds),
                    Integer.toString(seconds));
        }

        static Plan of(String[] arguments) {
            return new Plan(
                    arguments[0],
                    arguments[1],
                    Integer.parseInt(arguments[2]),
                    Boolean.parseBoolean(arguments[3]),
                    Integer.parseInt(arguments[4]),
                    Integer.parseInt(arguments[5]),
                    Integer.parseInt(arguments[6]),
                    Integer.parseInt(arguments[7]));
        }

        private boolean commits() {
            return commitMs > 0;
        }

        private long warmUpRecords() {
            return (long) perSecond * warmUpSeconds;
        }

        private long records() {
            return (long) perSecond * (warmUpSeconds + seconds);
        }
    }

    private final Plan plan;
    private final Histogram latencies = new Histogram(LONGEST, DIGITS);
    private final Sequences sequences;
    private final AtomicLong acked = new AtomicLong();
    private volatile boolean isEnough;

    private Probe(Plan plan) {
        this.plan = plan;
        this.sequences = plan.hasKeys() ? Sequences.byKey(plan.partitions()) : Sequences.inTurn(plan.partitions());
    }

    public static void main(String[] args) throws Exception {
        Probe probe = new Probe(Plan.of(args));
        Thread watcher = new Thread(probe::awaitEndOfInput, "waits for the end of the input");
        watcher.setDaemon(true);
        watcher.start();
        System.out.println(new ObjectMapper().writeValueAsString(probe.run()));
    }

    /** Sends and reads in this process. */
    public static ProbeOutput measure(Plan plan) throws Exception {
        return new Probe(plan).run();
    }

    private ProbeOutput run() throws Exception {
        CompletableFuture<Long> sent = new CompletableFuture<>();
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(consumerSettings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = IntStream.range(0, plan.partitions())
                    .mapToObj(partition -> new TopicPartition(plan.topic(), partition))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            // The consumer looks up the ends only when it needs them. That must happen BEFORE the first record is sent.
            partitions.forEach(consumer::position);
            Thread sender = new Thread(() -> send(sent), "sends");
            sender.start();
            read(consumer, sent);
            sender.join();
        }
        return new ProbeOutput(sequences.fault(sent.get(), acked.get()), Histograms.encoded(latencies));
    }

    private void awaitEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // This is the end of the input, too.
        }
        isEnough = true;
    }

    private Map<String, Object> consumerSettings() {
        return Map.of(
                "bootstrap.servers",
                plan.bootstrap(),
                "enable.auto.commit",
                false,
                "enable.metrics.push",
                false,
                "isolation.level",
                plan.commits() ? "read_committed" : "read_uncommitted");
    }

    private Map<String, Object> producerSettings() {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", plan.bootstrap()));
        if (!plan.hasKeys()) {
            settings.put("acks", "all");
            settings.put("linger.ms", 0);
            settings.put("enable.metrics.push", false);
        }
        if (plan.commits()) {
            settings.put("transactional.id", plan.topic());
        }
        return settings;
    }

    /** Sends records according to the schedule. At the end, it reports how many they were. */
    private void send(CompletableFuture<Long> sent) {
        long sequence = 0;
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(producerSettings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(plan.topic());
            if (plan.commits()) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            long begun = System.nanoTime();
            long committed = begun;
            for (; sequence < plan.records() && !isEnough; sequence++) {
                long intended = begun + sequence * TimeUnit.SECONDS.toNanos(1) / plan.perSecond();
                for (long early = intended - System.nanoTime(); early > 0; early = intended - System.nanoTime()) {
                    LockSupport.parkNanos(early);
                }
                if (plan.commits() && intended - committed >= TimeUnit.MILLISECONDS.toNanos(plan.commitMs())) {
                    producer.commitTransaction();
                    producer.beginTransaction();
                    committed = intended;
                }
                producer.send(record(sequence, intended), (metadata, failure) -> {
                    if (failure == null) {
                        acked.incrementAndGet();
                    }
                });
            }
            producer.flush();
            if (plan.commits()) {
                producer.commitTransaction();
            }
        } finally {
            sent.complete(sequence);
        }
    }

    private ProducerRecord<byte[], byte[]> record(long sequence, long intended) {
        byte[] value = ByteBuffer.allocate(RECORD_BYTES)
                .putLong(sequence)
                .putLong(intended)
                .array();
        return plan.hasKeys()
                ? new ProducerRecord<>(plan.topic(), DefaultProducer.randomKey(), value)
                : new ProducerRecord<>(plan.topic(), (int) (sequence % plan.partitions()), null, value);
    }

    /** Reads until all records that were sent have arrived, or no more arrive. */
    private void read(Consumer<byte[], byte[]> consumer, CompletableFuture<Long> sent) {
        long lastNews = System.nanoTime();
        while (!sent.isDone() || sequences.count() < sent.join()) {
            var records = consumer.poll(POLL);
            long now = System.nanoTime();
            if (!records.isEmpty() || !sent.isDone()) {
                lastNews = now;
            } else if (now - lastNews > READ_MAX.toNanos()) {
                return;
            }
            for (ConsumerRecord<byte[], byte[]> record : records) {
                ByteBuffer value = ByteBuffer.wrap(record.value());
                long sequence = value.getLong();
                sequences.read(record.partition(), sequence);
                if (sequence >= plan.warmUpRecords()) {
                    long micros = TimeUnit.NANOSECONDS.toMicros(now - value.getLong());
                    latencies.recordValue(Math.max(0, Math.min(LONGEST, micros)));
                }
            }
        }
    }
}
