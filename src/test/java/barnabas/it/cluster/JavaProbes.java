package barnabas.it.cluster;

import static barnabas.it.cluster.VanishingMachines.INPUT;
import static barnabas.it.cluster.VanishingMachines.OUTPUT;
import static barnabas.it.cluster.VanishingMachines.PARTITIONS;

import barnabas.it.Clients;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Apache Kafka's clients and kcat, with their default settings. */
record JavaProbes(Cluster cluster, Probes probes) {
    private static final Duration POLL = Duration.ofMillis(100);

    /** {@link Clients} changes these. */
    private static final Map<String, Object> DEFAULTS = Map.of("reconnect.backoff.max.ms", 1000);

    void startConsumers() {
        for (String protocol : List.of("classic", "consumer")) {
            probes.add("java consumer, protocol " + protocol, PARTITIONS, read -> member(protocol, protocol, read));
        }
        probes.add("java members with one partition each", PARTITIONS, read -> {
            for (int member = 0; member < PARTITIONS; member++) {
                member("three", "classic", read);
            }
        });
        probes.add("java share consumer", PARTITIONS, read -> {
            var worker = cluster.clients().shareConsumer(with(Map.of("group.id", "java-workers")));
            worker.subscribe(List.of(INPUT));
            probes.repeat(worker, () -> worker.poll(POLL).forEach(record -> read.accept(record.partition())));
        });
        probes.add("kcat consumer", PARTITIONS, this::kcat);
    }

    private void member(String group, String protocol, IntConsumer read) {
        Consumer<byte[], byte[]> consumer = cluster.clients()
                .consumer(with(Map.of("group.id", group, "group.protocol", protocol, "enable.auto.commit", true)));
        consumer.subscribe(List.of(INPUT));
        probes.repeat(consumer, () -> consumer.poll(POLL).forEach(record -> read.accept(record.partition())));
    }

    private void kcat(IntConsumer read) {
        try {
            Process kcat = new ProcessBuilder("kcat", "-b", cluster.bootstrap(), "-quG", "kcat", "-f", "%p\\n", INPUT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            BufferedReader lines = kcat.inputReader();
            probes.repeat(kcat::destroyForcibly, () -> read.accept(Integer.parseInt(lines.readLine())));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /** @param staying the address of the broker that never vanishes */
    void startProducers(String staying) {
        List<Integer> all = List.of(0, 1, 2);
        Map<String, Object> one = Map.of("bootstrap.servers", staying);
        probes.add("java producer, one bootstrap address", PARTITIONS, acked -> producer(one, all, acked));
        probes.add("java producer, three bootstrap addresses", PARTITIONS, acked -> producer(Map.of(), all, acked));
        probes.add(
                "java producers of one partition each",
                PARTITIONS,
                acked -> all.forEach(partition -> producer(one, List.of(partition), acked)));
        probes.add("java transactional producer, one bootstrap address", 1, committed -> {
            Producer<byte[], byte[]> producer =
                    cluster.clients().producer(with(Map.of("bootstrap.servers", staying, "transactional.id", "java")));
            producer.initTransactions();
            probes.repeat(producer, () -> {
                producer.beginTransaction();
                all.forEach(partition -> producer.send(new ProducerRecord<>(OUTPUT, partition, null, new byte[1])));
                Thread.sleep(Probes.INTERVAL.toMillis());
                producer.commitTransaction();
                committed.accept(0);
            });
        });
    }

    private void producer(Map<String, Object> settings, List<Integer> partitions, IntConsumer acked) {
        Producer<byte[], byte[]> producer = cluster.clients().producer(with(settings));
        probes.repeat(producer, () -> {
            for (int partition : partitions) {
                producer.send(new ProducerRecord<>(OUTPUT, partition, null, new byte[1]), (written, failure) -> {
                    probes.failed(failure);
                    acked.accept(partition);
                });
            }
            Thread.sleep(Probes.INTERVAL.toMillis());
        });
    }

    /** The application copies its input into a topic. The input of each partition is its number. */
    @SuppressWarnings("removal") // StreamPartitioner has deprecated its only abstract method.
    void startKafkaStreams(String staying, Path state, String copies) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(INPUT, Consumed.with(Serdes.String(), Serdes.String()))
                .to(
                        copies,
                        Produced.with(
                                Serdes.String(),
                                Serdes.String(),
                                (topic, key, value, count) -> Optional.of(Set.of(Integer.valueOf(value)))));
        Properties settings = new Properties();
        settings.putAll(
                Map.of("application.id", "streams", "bootstrap.servers", staying, "state.dir", state.toString()));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        probes.repeat(streams, () -> Thread.sleep(POLL.toMillis()));
    }

    private static Map<String, Object> with(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(DEFAULTS);
        all.putAll(settings);
        return all;
    }
}
