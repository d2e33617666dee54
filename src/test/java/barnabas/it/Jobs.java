package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.ShareMessage;
import barnabas.client.Subscriptions;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A topic and a share group of the same name. The group begins at the topic's first record. */
public record Jobs(Clients clients, ActorSystem system, String name) {
    /** Short heartbeats, because a new member of Apache Kafka gets its partitions only with a later one. */
    public static final Map<String, String> KAFKA = Map.of(
            "offsets.topic.num.partitions", "2",
            "share.coordinator.state.topic.num.partitions", "2",
            "share.coordinator.state.topic.replication.factor", "1",
            "share.coordinator.state.topic.min.isr", "1",
            "group.share.min.record.lock.duration.ms", "1000",
            "group.share.min.heartbeat.interval.ms", "200",
            "group.share.heartbeat.interval.ms", "200");

    /** The same for Barnabas. */
    public static final String BARNABAS =
            "groups.share { lock-duration-min = 1s, heartbeat-interval-min = 200ms, heartbeat-interval = 200ms }";

    public static final String LOCK_MS = "share.record.lock.duration.ms";
    public static final String BACKOFF_MS = "barnabas.share.backoff.ms";
    public static final String DELIVERY_LIMIT = "share.delivery.count.limit";

    public static ActorSystem newSystem() {
        return ActorSystem.create(
                "jobs",
                ConfigFactory.parseString("akka.loglevel = WARNING")
                        .withFallback(ConfigFactory.load("reference.conf")));
    }

    public Jobs create(int partitions, int replicas, Map<String, String> ofGroup) throws Exception {
        clients.createTopic(name, partitions, replicas, Map.of());
        try (Admin admin = clients.admin()) {
            configure(admin, List.of(name), ofGroup);
        }
        return this;
    }

    /** Returns when the groups have the settings, and begin at the first record. */
    public static void configure(Admin admin, Collection<String> groups, Map<String, String> settings)
            throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("share.auto.offset.reset", "earliest");
        Collection<AlterConfigOp> changes = all.entrySet().stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> resources = groups.stream()
                .collect(Collectors.toMap(
                        group -> new ConfigResource(ConfigResource.Type.GROUP, group), group -> changes));
        admin.incrementalAlterConfigs(resources).all().get();
        await("the groups have their settings")
                .until(() -> admin.describeConfigs(resources.keySet()).all().get().values().stream()
                        .allMatch(config ->
                                config.get("share.auto.offset.reset").value().equals("earliest")));
    }

    public static List<String> numbers(int from, int until) {
        return IntStream.range(from, until).mapToObj(Integer::toString).toList();
    }

    public void send(List<String> values) throws Exception {
        send(values, List.of(0), Map.of());
    }

    /** The partitions take turns. */
    public void send(List<String> values, List<Integer> partitions, Map<String, Object> settings) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = clients.producer(settings)) {
            for (String value : values) {
                int partition = partitions.get(sent.size() % partitions.size());
                sent.add(producer.send(new ProducerRecord<>(name, partition, null, value.getBytes(UTF_8))));
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    public ConsumerSettings<String, String> settings() {
        return ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(clients.bootstrap())
                .withGroupId(name);
    }

    public Source<ShareMessage<String, String>, Consumer.Control> source() {
        return source(settings());
    }

    public <V> Source<ShareMessage<String, V>, Consumer.Control> source(ConsumerSettings<String, V> settings) {
        return Consumer.shareSource(settings, Subscriptions.topics(name));
    }

    /** Accepts this many records, and returns each as {@code VALUE#DELIVERY_COUNT}. */
    public List<String> accept(int count) throws Exception {
        return accept(settings(), count);
    }

    public List<String> accept(ConsumerSettings<String, String> settings, int count) throws Exception {
        var control = source(settings)
                .take(count)
                .mapAsync(1000, message -> message.accept().thenApply(done -> delivery(message)))
                .toMat(Sink.seq(), Consumer::createDrainingControl)
                .run(system);
        List<String> accepted = got(control.streamCompletion());
        got(control.isShutdown());
        return accepted;
    }

    public static String delivery(ShareMessage<String, ?> message) {
        return message.record().value() + "#" + message.deliveryCount();
    }

    /** Waits for less than the longest lock. */
    public static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(45, TimeUnit.SECONDS);
    }

    /** What the stage fails with. */
    public static ClientException failure(CompletionStage<?> stage) {
        Throwable thrown = catchThrowable(() -> got(stage));
        assertThat(thrown).cause().isInstanceOf(ClientException.class);
        return (ClientException) thrown.getCause();
    }
}
