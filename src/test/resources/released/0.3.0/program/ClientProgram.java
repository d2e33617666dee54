import akka.Done;
import akka.NotUsed;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.japi.Pair;
import akka.stream.ActorAttributes;
import akka.stream.OverflowStrategy;
import akka.stream.Supervision;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import barnabas.client.AutoSubscription;
import barnabas.client.ClientException;
import barnabas.client.CommitWhen;
import barnabas.client.Committer;
import barnabas.client.CommitterSettings;
import barnabas.client.ConnectionCheckerSettings;
import barnabas.client.Consumer;
import barnabas.client.ConsumerMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.ConsumerMessage.TransactionalMessage;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.ConsumerSettings;
import barnabas.client.MetadataClient;
import barnabas.client.PartitionAssignmentHandler;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Results;
import barnabas.client.ProducerSettings;
import barnabas.client.RestrictedConsumer;
import barnabas.client.SendProducer;
import barnabas.client.ShareMessage;
import barnabas.client.Subscriptions;
import barnabas.client.TopicPartitionsAssigned;
import barnabas.client.Transactional;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Uses everything that barnabas.client of this release offers: settings, sources, sinks, flows, committers, controls,
 * transactions, rebalances, queues and errors. Never adapt this program to a newer client, because the test is that it
 * still compiles and prints the same.
 */
public final class ClientProgram {
    private static final int RECORDS = 10;

    private final ActorSystem system;
    private final String prefix;
    private final TopicPartition orders;
    private final ProducerSettings<String, String> producing;
    private final ConsumerSettings<String, String> consuming;
    private final CommitterSettings committing;

    private ClientProgram(ActorSystem system, String broker, String prefix) {
        this.system = system;
        this.prefix = prefix;
        this.orders = new TopicPartition(prefix + "-orders", 0);
        this.producing = producing(broker);
        this.consuming = consuming(broker);
        this.committing = committing();
    }

    /** The arguments are a broker's address, and a prefix for the names of topics and groups. */
    public static void main(String[] arguments) throws Exception {
        ActorSystem system = ActorSystem.create("program");
        try {
            new ClientProgram(system, arguments[0], arguments[1]).run(arguments[0]);
        } finally {
            system.terminate();
        }
    }

    private void run(String broker) throws Exception {
        produce();
        describe();
        consume();
        process();
        rebalance();
        work(broker);
        fail();
    }

    private static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    // settings

    private ProducerSettings<String, String> producing(String broker) {
        Config config = system.settings().config();
        ProducerSettings<String, String> settings = ProducerSettings.create(
                config.getConfig("barnabas.client.producer"),
                config.getConfig("barnabas.client.connection"),
                new StringSerializer(),
                new StringSerializer());
        System.out.println("producer " + settings.parallelism() + " " + settings.bufferBytes() + " "
                + settings.closeTimeout() + " " + settings.eosCommitInterval() + " " + settings.transactionIdPrefix() + " "
                + settings.getProperty("batch.size"));
        return ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(broker)
                .withClientId("program")
                .withProperty("compression.type", "zstd")
                .withProperties(Map.of("linger.ms", "1", "acks", "all"))
                .withParallelism(100)
                .withBufferBytes(1 << 20)
                .withCloseTimeout(Duration.ofSeconds(10))
                .withEosCommitInterval(Duration.ofMillis(50))
                .withTransactionIdPrefix("program-");
    }

    private ConsumerSettings<String, String> consuming(String broker) {
        Config config = system.settings().config();
        ConsumerSettings<String, String> settings = ConsumerSettings.create(
                config.getConfig("barnabas.client.consumer"),
                config.getConfig("barnabas.client.connection"),
                new StringDeserializer(),
                new StringDeserializer());
        System.out.println("consumer " + settings.commitTimeout() + " " + settings.revocationTimeout() + " "
                + settings.getProperties().get("client.id"));
        return ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(broker)
                .withClientId("program")
                .withProperty("auto.offset.reset", "earliest")
                .withProperties(Map.of("fetch.max.wait.ms", "100"))
                .withCommitTimeout(Duration.ofSeconds(10))
                .withRevocationTimeout(Duration.ofSeconds(5));
    }

    private CommitterSettings committing() {
        CommitterSettings settings = CommitterSettings.create(system.settings().config().getConfig("barnabas.client.committer"));
        System.out.println("committer " + settings.maxBatch() + " " + settings.maxInterval() + " " + settings.parallelism()
                + " " + settings.delivery() + " " + settings.when());
        return CommitterSettings.create(system)
                .withMaxBatch(3)
                .withMaxInterval(Duration.ofMillis(200))
                .withParallelism(2)
                .withDelivery(CommitterSettings.CommitDelivery.WAIT_FOR_ACK)
                .withCommitWhen(CommitWhen.offsetFirstObserved());
    }

    // producing

    private ProducerRecord<String, String> record(String topic, int number) {
        return new ProducerRecord<>(prefix + "-" + topic, "key " + number, "value " + number);
    }

    private void produce() throws Exception {
        got(Source.range(1, RECORDS - 4)
                .map(number -> record("orders", number))
                .runWith(Producer.plainSink(producing), system));

        List<Envelope<String, String, String>> envelopes = List.of(
                ProducerMessage.single(record("orders", RECORDS - 3), "one"),
                ProducerMessage.multi(List.of(record("orders", RECORDS - 2), record("orders", RECORDS - 1)), "two"),
                ProducerMessage.passThrough("none"));
        System.out.println(got(Source.from(envelopes)
                .via(Producer.flexiFlow(producing))
                .map(ClientProgram::told)
                .runWith(Sink.seq(), system)));

        SendProducer<String, String> sender = SendProducer.create(producing, system);
        System.out.println("sent to " + got(sender.send(record("orders", RECORDS))).offset());
        Results<String, String, NotUsed> results = got(sender.sendEnvelope(ProducerMessage.single(record("audit", 1))));
        System.out.println("sent " + results.getClass().getSimpleName());
        got(sender.close());
    }

    private static String told(Results<String, String, String> results) {
        if (results instanceof ProducerMessage.Result<String, String, String> one) {
            return one.passThrough() + " at " + one.offset() + " of " + one.message().record().key();
        }
        if (results instanceof ProducerMessage.MultiResult<String, String, String> several) {
            Collection<ProducerMessage.MultiResultPart<String, String>> parts = several.getParts();
            return several.passThrough() + " at "
                    + parts.stream().map(part -> part.metadata().offset()).toList();
        }
        return results.passThrough();
    }

    // metadata

    private void describe() throws Exception {
        MetadataClient metadata = MetadataClient.create(consuming, Duration.ofSeconds(10), system);
        System.out.println("topics " + got(metadata.listTopics()).containsKey(orders.topic()) + ", partitions "
                + got(metadata.getPartitionsFor(orders.topic())).size());
        System.out.println("from " + got(metadata.getBeginningOffsets(Set.of(orders))).get(orders) + " = "
                + got(metadata.getBeginningOffsetForPartition(orders)) + " to "
                + got(metadata.getEndOffsets(Set.of(orders))).get(orders) + " = "
                + got(metadata.getEndOffsetForPartition(orders)) + ", since 1970 "
                + got(metadata.getOffsetsForTimestamp(Set.of(orders), 0)).get(orders));
        got(metadata.close());
    }

    // consuming

    private ConsumerSettings<String, String> as(String group) {
        return consuming.withGroupId(prefix + "-" + group).withGroupInstanceId("program");
    }

    private AutoSubscription all() {
        return Subscriptions.topics(orders.topic()).until(Map.of(orders, (long) RECORDS));
    }

    private CompletionStage<CommittableOffset> handle(ConsumerMessage.CommittableMessage<String, String> message) {
        return CompletableFuture.completedFuture(message.committableOffset());
    }

    private ProducerMessage.Envelope<String, String, NotUsed> copy(ConsumerRecord<String, String> record) {
        return ProducerMessage.single(new ProducerRecord<>(prefix + "-copies", record.key(), record.value()));
    }

    /** All streams run at the same time, each with its own group. */
    private void consume() throws Exception {
        Map<String, CompletionStage<?>> streams = new LinkedHashMap<>();
        streams.put("plainSource", plain());
        streams.put("committableSource", committable());
        streams.put("commitWithMetadataSource", withMetadata());
        streams.put("sourceWithOffsetContext", withContext());
        streams.put("flowWithContext", flowWithContext());
        streams.put("committableSink", committableSink());
        streams.put("committableSinkWithOffsetContext", committableSinkWithContext());
        streams.put("atMostOnceSource", atMostOnce());
        streams.put("plainPartitionedSource", plainPartitioned());
        streams.put("committablePartitionedSource", committablePartitioned());
        streams.put("plainPartitionedManualOffsetSource", plainManual());
        streams.put("committablePartitionedManualOffsetSource", committableManual());
        for (Map.Entry<String, CompletionStage<?>> stream : streams.entrySet()) {
            System.out.println(stream.getKey() + " " + got(stream.getValue()));
        }
        printCommitted("sink", "flow", "metadata", "context", "copier", "mover", "carrier", "once", "shared");
    }

    private void printCommitted(String... groups) throws Exception {
        for (String group : groups) {
            MetadataClient metadata = MetadataClient.create(as(group), Duration.ofSeconds(10), system);
            System.out.println(group + " committed " + got(metadata.getCommittedOffsets(Set.of(orders))).get(orders).offset());
            got(metadata.close());
        }
    }

    private CompletionStage<?> plain() {
        return Consumer.plainSource(
                        consuming, Subscriptions.assignmentWithOffset(orders, 7).until(Map.of(orders, (long) RECORDS)))
                .map(ConsumerRecord::value)
                .runWith(Sink.seq(), system);
    }

    private CompletionStage<?> committable() throws Exception {
        CompletableFuture<Done> last = new CompletableFuture<>();
        Consumer.DrainingControl<Done> control = Consumer.committableSource(as("sink"), Subscriptions.topicPattern(orders.topic()))
                .mapAsync(8, this::handle)
                .map(offset -> {
                    if (offset.partitionOffset().offset() == RECORDS - 1) {
                        last.complete(Done.getInstance());
                    }
                    return offset;
                })
                .toMat(Committer.sink(committing), Consumer::createDrainingControl)
                .run(system);
        CompletionStage<Long> counted = Consumer.committableSource(as("flow"), all())
                .map(ConsumerMessage.CommittableMessage::committableOffset)
                .via(Committer.batchFlow(committing))
                .runWith(Sink.fold(0L, (sum, batch) -> sum + batch.batchSize()), system);
        return last.thenCompose(done -> control.drainAndShutdown(system.dispatcher()))
                .thenCompose(done -> control.isShutdown())
                .thenCombine(counted, (done, count) -> count);
    }

    private CompletionStage<?> withMetadata() {
        return Consumer.commitWithMetadataSource(as("metadata"), all(), record -> "after " + record.key())
                .map(message -> message.committableOffset())
                .runWith(Sink.seq(), system)
                .thenCompose(offsets -> {
                    ConsumerMessage.CommittableOffsetBatch batch = ConsumerMessage.emptyCommittableOffsetBatch()
                            .updated(ConsumerMessage.createCommittableOffsetBatch(new ArrayList<>(offsets)));
                    String metadata = offsets.get(offsets.size() - 1).metadata();
                    return batch.commitJavadsl().thenApply(done -> metadata + " " + batch.getOffsets().values());
                });
    }

    private CompletionStage<?> withContext() {
        return Consumer.sourceWithOffsetContext(as("context"), all())
                .map(ConsumerRecord::value)
                .via(Committer.flowWithOffsetContext(committing))
                .asSource()
                .map(Pair::second)
                .runWith(Sink.fold(0L, (sum, batch) -> sum + batch.batchSize()), system);
    }

    private CompletionStage<?> flowWithContext() {
        return Consumer.sourceWithOffsetContext(as("copier"), all(), record -> "copied")
                .map(this::copy)
                .via(Producer.flowWithContext(producing))
                .toMat(Committer.sinkWithOffsetContext(committing), Keep.right())
                .run(system);
    }

    private CompletionStage<?> committableSink() {
        return Consumer.committableSource(as("mover"), all())
                .map(message -> ProducerMessage.single(
                        new ProducerRecord<>(prefix + "-copies", message.record().key(), message.record().value()),
                        message.committableOffset()))
                .toMat(Producer.committableSink(producing, committing), Consumer::createDrainingControl)
                .run(system)
                .streamCompletion();
    }

    private CompletionStage<?> committableSinkWithContext() {
        return Consumer.sourceWithOffsetContext(as("carrier"), all())
                .map(this::copy)
                .toMat(Producer.committableSinkWithOffsetContext(producing, committing), Consumer::createDrainingControl)
                .run(system)
                .streamCompletion();
    }

    private CompletionStage<?> atMostOnce() {
        return Consumer.atMostOnceSource(as("once"), all())
                .runWith(Sink.fold(0, (sum, record) -> sum + 1), system);
    }

    private CompletionStage<?> plainPartitioned() {
        return Consumer.plainPartitionedSource(as("parts"), Subscriptions.topics(Set.of(orders.topic())))
                .flatMapMerge(100, pair -> pair.second().map(record -> pair.first().partition() + "@" + record.offset()))
                .take(RECORDS)
                .runWith(Sink.last(), system);
    }

    private CompletionStage<?> committablePartitioned() {
        return Consumer.committablePartitionedSource(as("shared"), Subscriptions.topics(orders.topic()))
                .mapAsyncUnordered(100, pair -> pair.second()
                        .take(RECORDS)
                        .mapAsync(1, this::handle)
                        .runWith(Committer.sink(committing), system))
                .runWith(Sink.head(), system);
    }

    private CompletionStage<Map<TopicPartition, Long>> readOffsets(Set<TopicPartition> partitions) {
        return CompletableFuture.completedFuture(Map.of(orders, 8L));
    }

    private CompletionStage<?> plainManual() {
        return Consumer.plainPartitionedManualOffsetSource(
                        as("manual"), Subscriptions.topics(orders.topic()), this::readOffsets)
                .flatMapMerge(100, Pair::second)
                .runWith(Sink.head(), system)
                .thenApply(ConsumerRecord::offset);
    }

    private CompletionStage<?> committableManual() {
        return Consumer.committablePartitionedManualOffsetSource(
                        as("resumed"), Subscriptions.topics(orders.topic()), this::readOffsets, revoked -> {})
                .flatMapMerge(100, Pair::second)
                .map(message -> message.committableOffset())
                .via(Flow.<CommittableOffset>create().take(1).via(Committer.flow(committing)))
                .runWith(Sink.head(), system);
    }

    // transactions

    private void process() throws Exception {
        Map<String, CompletionStage<?>> streams = new LinkedHashMap<>();
        streams.put("Transactional.sink", transactionalSink());
        streams.put("Transactional.flow", transactionalFlow());
        streams.put("Transactional.sinkWithOffsetContext", transactionalSinkWithContext());
        streams.put("Transactional.flowWithOffsetContext", transactionalFlowWithContext());
        for (Map.Entry<String, CompletionStage<?>> stream : streams.entrySet()) {
            System.out.println(stream.getKey() + " " + got(stream.getValue()));
        }
        printCommitted("exact-sink", "exact-flow", "exact-carrier", "exact-copier");
    }

    private Envelope<String, String, TransactionalOffset> copy(TransactionalMessage<String, String> message) {
        return copy(message.record()).withPassThrough(message.partitionOffset());
    }

    private CompletionStage<?> transactionalSink() {
        return Transactional.source(as("exact-sink"), all())
                .map(this::copy)
                .toMat(Transactional.sink(producing, prefix + "-sink"), Consumer::createDrainingControl)
                .run(system)
                .streamCompletion();
    }

    private CompletionStage<?> transactionalFlow() {
        return Transactional.source(as("exact-flow"), all())
                .map(this::copy)
                .via(Transactional.flow(producing))
                .map(results -> results.passThrough().partitionOffset().offset())
                .runWith(Sink.last(), system);
    }

    private CompletionStage<?> transactionalSinkWithContext() {
        return Transactional.sourceWithOffsetContext(as("exact-carrier"), all())
                .map(this::copy)
                .toMat(Transactional.sinkWithOffsetContext(producing), Keep.right())
                .run(system);
    }

    private CompletionStage<?> transactionalFlowWithContext() {
        return Transactional.sourceWithOffsetContext(as("exact-copier"), all())
                .map(this::copy)
                .via(Transactional.flowWithOffsetContext(producing, prefix + "-copier"))
                .asSource()
                .map(pair -> pair.second().partitionOffset().offset())
                .runWith(Sink.last(), system);
    }

    // rebalances

    private void rebalance() throws Exception {
        PartitionAssignmentHandler seeking = new PartitionAssignmentHandler() {
            @Override
            public void onAssign(Set<TopicPartition> assigned, RestrictedConsumer consumer) {
                assigned.forEach(partition -> consumer.seek(partition, 5));
            }

            @Override
            public void onRevoke(Set<TopicPartition> revoked, RestrictedConsumer consumer) {}

            @Override
            public void onLost(Set<TopicPartition> lost, RestrictedConsumer consumer) {}

            @Override
            public void onStop(Set<TopicPartition> owned, RestrictedConsumer consumer) {}
        };
        Pair<ActorRef, CompletionStage<Object>> listener = Source.actorRef(
                        message -> Optional.empty(), message -> Optional.empty(), 10, OverflowStrategy.fail())
                .filter(TopicPartitionsAssigned.class::isInstance)
                .toMat(Sink.head(), Keep.both())
                .run(system);
        ConsumerSettings<String, String> settings = as("seeker")
                .withStopTimeout(Duration.ZERO)
                .withCommitRefreshInterval(Duration.ofMinutes(1))
                .withConnectionChecker(ConnectionCheckerSettings.create(3, Duration.ofSeconds(15), 2.0))
                .withEnrichCompletionStage(CompletableFuture::completedFuture);
        Pair<Consumer.Control, SinkQueueWithCancel<ConsumerRecord<String, String>>> running = Consumer.plainSource(
                        settings,
                        Subscriptions.topics(orders.topic())
                                .withRebalanceListener(listener.first())
                                .withPartitionAssignmentHandler(seeking))
                .toMat(Sink.queue(), Keep.both())
                .run(system);
        System.out.println("began at " + got(running.second().pull()).orElseThrow().offset() + ", notified of "
                + got(listener.second()).getClass().getSimpleName() + ", metrics "
                + !got(running.first().getMetrics()).isEmpty());
        running.second().cancel();
        got(running.first().isShutdown());
    }

    // queues

    private void work(String broker) throws Exception {
        String group = prefix + "-workers";
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        ConfigEntry fromStart = new ConfigEntry("share.auto.offset.reset", "earliest");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(fromStart, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        ConsumerSettings<String, String> settings = consuming
                .withGroupId(group)
                .withShareBufferSize(20)
                .withMaxProcessingTime(Duration.ofMinutes(1));
        Consumer.DrainingControl<List<String>> control = Consumer.shareSource(settings, Subscriptions.topics(orders.topic()))
                .take(RECORDS + 1)
                .mapAsync(1, message -> acknowledge(message)
                        .thenApply(done -> message.record().offset() + "#" + message.deliveryCount()))
                .toMat(Sink.seq(), Consumer::createDrainingControl)
                .run(system);
        System.out.println("shareSource " + got(control.streamCompletion()).stream().sorted().toList());
        got(control.isShutdown());
    }

    private static CompletionStage<Done> acknowledge(ShareMessage<String, String> message) {
        long offset = message.record().offset();
        if (offset == 1 && message.deliveryCount() == 1) {
            return message.release();
        }
        return offset == 2 ? message.reject() : message.accept();
    }

    // failing

    private void fail() throws Exception {
        int passedOver = got(Source.from(List.of(new ProducerRecord<String, String>("no topic", "refused")))
                .via(Flow.<ProducerRecord<String, String>>create().map(ProducerMessage::single))
                .via(Producer.<String, String, NotUsed>flexiFlow(producing))
                .withAttributes(ActorAttributes.withSupervisionStrategy(failure -> failure instanceof ClientException refused
                                && refused.advice() == ClientException.Advice.GIVE_UP
                        ? Supervision.resume()
                        : Supervision.stop()))
                .runWith(Sink.fold(0, (sum, result) -> sum + 1), system));
        System.out.println("passed over, so there are " + passedOver);

        String advice = Consumer.plainSource(consuming.withProperty("enable.auto.commit", "true"), Subscriptions.assignment(orders))
                .runWith(Sink.head(), system)
                .handle((record, failure) -> {
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    return cause instanceof ClientException refused
                            ? refused.advice() + " " + refused.partition() + " " + refused.offset()
                            : cause.toString();
                })
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        System.out.println("auto commit: " + advice);

        Consumer.DrainingControl<String> played = new Played();
        System.out.println(got(played.drainAndShutdown(Runnable::run)));
    }

    /** Users write such a class for tests without a broker. */
    private static final class Played implements Consumer.DrainingControl<String> {
        @Override
        public CompletionStage<String> drainAndShutdown(Executor executor) {
            return drainAndShutdown(streamCompletion(), executor);
        }

        @Override
        public CompletionStage<String> streamCompletion() {
            return CompletableFuture.completedFuture("played");
        }

        @Override
        public CompletionStage<Done> stop() {
            return CompletableFuture.completedFuture(Done.getInstance());
        }

        @Override
        public CompletionStage<Done> shutdown() {
            return stop();
        }

        @Override
        public <T> CompletionStage<T> drainAndShutdown(CompletionStage<T> completion, Executor executor) {
            return completion;
        }

        @Override
        public CompletionStage<Done> isShutdown() {
            return stop();
        }
    }
}
