package barnabas.it.streams.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerSettings;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.streams.Library;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What a case has for itself: an actor system, topics and a group. It shares only the broker. */
abstract class Programs implements AutoCloseable {
    /** @param name of the case, and so of its group and topics */
    record Setup(BrokerProcess broker, String name, Durations durations) {}

    /** A committer with this interval keeps its offsets until the stream ends. */
    static final Duration NEVER = Duration.ofHours(1);

    final Setup setup;
    final Topic input;
    final Topic output;
    final Gate gate = new Gate();

    /** The values that the program has processed. */
    final Queue<String> processed = new ConcurrentLinkedQueue<>();

    private final List<ActorSystem> systems = new ArrayList<>();
    private Config config;
    private ActorSystem system;
    private Group group;

    Programs(Setup setup) {
        this.setup = setup;
        input = topic("input");
        output = topic("output");
        // Alpakka Kafka waits for the whole stop-timeout at each shutdown.
        config = Library.config(Library.isAlpakka() ? "consumer.stop-timeout = 2s" : "");
    }

    final Topic topic(String suffix) {
        return new Topic(setup.name() + "-" + suffix, Clients.of(setup.broker()));
    }

    final Group group() {
        if (group == null) {
            group = new Group(setup.name(), Clients.of(setup.broker()).admin());
        }
        return group;
    }

    /** Applies to the systems that start later. */
    final void configure(String settings) {
        config = ConfigFactory.parseString(settings).withFallback(config);
    }

    final ActorSystem system() {
        if (system == null) {
            system = anotherSystem();
        }
        return system;
    }

    final ActorSystem anotherSystem() {
        ActorSystem another = ActorSystem.create(setup.name(), config);
        systems.add(another);
        return another;
    }

    /** By name, so that the client has to resolve it. */
    final String bootstrap() {
        return "localhost:" + setup.broker().kafkaPort();
    }

    final ProducerSettings<String, String> producer() {
        return producer(new StringSerializer());
    }

    final ProducerSettings<String, String> producer(Serializer<String> values) {
        return ProducerSettings.create(system(), new StringSerializer(), values).withBootstrapServers(bootstrap());
    }

    final ConsumerSettings<String, String> consumer() {
        return consumer(new StringDeserializer());
    }

    final ConsumerSettings<String, String> consumer(Deserializer<String> values) {
        return ConsumerSettings.create(system(), new StringDeserializer(), values)
                .withBootstrapServers(bootstrap())
                .withGroupId(setup.name())
                .withProperty("auto.offset.reset", "earliest");
    }

    final ConsumerSettings<String, String> consumerFromLatest() {
        return consumer().withProperty("auto.offset.reset", "latest");
    }

    final ConsumerSettings<String, String> consumerWithShortSession() throws Exception {
        return consumer().withProperties(group().shortenSessions());
    }

    final CommitterSettings committer() {
        return CommitterSettings.create(system());
    }

    final CommitterSettings quickCommitter() {
        return committer().withMaxInterval(Duration.ofMillis(100));
    }

    final void awaitProcessed(List<String> values) {
        await().untilAsserted(() -> assertThat(List.copyOf(processed)).isEqualTo(values));
    }

    /** Notes the value as processed. */
    final CommittableOffset process(CommittableMessage<String, String> message) {
        processed.add(message.record().value());
        return message.committableOffset();
    }

    final void drain(DrainingControl<?> control) throws Exception {
        got(control.drainAndShutdown(system().dispatcher()));
    }

    static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    /** Waits for a stage that may fail or succeed. */
    static void ended(CompletionStage<?> stage) throws Exception {
        got(stage.handle((result, failure) -> true));
    }

    static Throwable failureOf(CompletionStage<?> stage) {
        ExecutionException failed = catchThrowableOfType(ExecutionException.class, () -> got(stage));
        if (failed == null) {
            throw new AssertionError("the stage should have failed");
        }
        return failed.getCause();
    }

    /** Work that blocks its thread, as a call of a database does. */
    static <T> T work(Duration time, T element) throws InterruptedException {
        Thread.sleep(time.toMillis());
        return element;
    }

    @Override
    public final void close() throws Exception {
        gate.open();
        if (group != null) {
            group.admin().close(Duration.ZERO);
        }
        systems.forEach(ActorSystem::terminate);
        for (ActorSystem ending : systems) {
            got(ending.getWhenTerminated());
        }
    }
}
