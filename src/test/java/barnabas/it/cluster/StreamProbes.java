package barnabas.it.cluster;

import static barnabas.it.cluster.VanishingMachines.INPUT;
import static barnabas.it.cluster.VanishingMachines.OUTPUT;
import static barnabas.it.cluster.VanishingMachines.PARTITIONS;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The streams client with its default settings. Each record has the number of its partition as its value. */
record StreamProbes(Cluster cluster, Probes probes, ActorSystem system) {
    static final String COPIES = "copies";

    private ConsumerSettings<String, String> consumer() {
        return ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(cluster.bootstrap());
    }

    private ProducerSettings<String, String> producer() {
        return ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(cluster.bootstrap());
    }

    private static Source<ProducerRecord<String, String>, ?> records(String topic) {
        return Source.tick(Duration.ZERO, Probes.INTERVAL, Done.getInstance())
                .mapConcat(tick -> IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> record(topic, partition))
                        .toList());
    }

    private static ProducerRecord<String, String> record(String topic, int partition) {
        return new ProducerRecord<>(topic, partition, null, Integer.toString(partition));
    }

    private void watch(CompletionStage<Done> stream) {
        stream.whenComplete((done, failure) -> probes.failed(failure));
    }

    /** Writes what all consumers read. */
    void writeInput() {
        watch(records(INPUT).runWith(Producer.plainSink(producer()), system));
    }

    void start() {
        probes.add(
                "our producer",
                PARTITIONS,
                acked -> watch(records(OUTPUT)
                        .map(record -> ProducerMessage.single(record, record.partition()))
                        .via(Producer.flexiFlow(producer()))
                        .runForeach(result -> acked.accept(result.passThrough()), system)));
        probes.add("our plain source", PARTITIONS, read -> read(INPUT, read));
        probes.add(
                "our commits",
                PARTITIONS,
                committed -> watch(Consumer.committableSource(
                                consumer().withGroupId("committers"), Subscriptions.topics(INPUT))
                        .map(message -> message.committableOffset())
                        .via(Committer.batchFlow(
                                CommitterSettings.create(system).withMaxInterval(Probes.INTERVAL)))
                        .runForeach(
                                batch -> batch.getOffsets()
                                        .keySet()
                                        .forEach(each -> committed.accept(
                                                each.topicPartition().partition())),
                                system)));
        probes.add(
                "our share source",
                PARTITIONS,
                accepted -> watch(Consumer.shareSource(
                                consumer().withGroupId("our-workers"), Subscriptions.topics(INPUT))
                        .mapAsyncUnordered(
                                8,
                                message -> message.accept()
                                        .handle((done, lost) -> message.record().partition()))
                        .runForeach(accepted::accept, system)));
        probes.add("our transactions", PARTITIONS, read -> {
            watch(Transactional.source(consumer().withGroupId("copiers"), Subscriptions.topics(INPUT))
                    .map(message -> ProducerMessage.single(
                            record(COPIES, message.record().partition()), message.partitionOffset()))
                    .runWith(Transactional.sink(producer(), "copier"), system));
            read(COPIES, read);
        });
    }

    /** Reads the committed records of a topic without a group. */
    void read(String topic, IntConsumer read) {
        TopicPartition[] partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toArray(TopicPartition[]::new);
        watch(Consumer.plainSource(
                        consumer().withProperty("isolation.level", "read_committed"),
                        Subscriptions.assignment(partitions))
                .runForeach(record -> read.accept(record.partition()), system));
    }

    /** Starts a further member of a group. Completes with the milliseconds until it has records of so many partitions. */
    CompletableFuture<Long> join(String group, int partitions) {
        long began = System.nanoTime();
        Set<Integer> seen = new HashSet<>();
        return Consumer.plainSource(consumer().withGroupId(group), Subscriptions.topics(INPUT))
                .filter(record -> seen.add(record.partition()) && seen.size() == partitions)
                .map(last -> Duration.ofNanos(System.nanoTime() - began).toMillis())
                .runWith(Sink.head(), system)
                .toCompletableFuture();
    }

    /** Starts a member that keeps all partitions of its group until another one joins. */
    void startMember(String group) {
        watch(Consumer.plainSource(consumer().withGroupId(group), Subscriptions.topics(INPUT))
                .runWith(Sink.ignore(), system));
    }
}
