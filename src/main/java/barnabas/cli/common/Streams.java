package barnabas.cli.common;

import akka.actor.ActorSystem;
import barnabas.client.ConsumerSettings;
import barnabas.client.MetadataClient;
import barnabas.client.ProducerSettings;
import barnabas.client.SendProducer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Runs the Akka streams of a command, and creates the Kafka clients that they use. Closing it ends the streams. */
public final class Streams implements AutoCloseable {
    /** The threads on which a stream may wait for the disk or a terminal. */
    public static final String BLOCKING_DISPATCHER = "akka.actor.default-blocking-io-dispatcher";

    /**
     * Turns off what Akka offers for long-running services, because it would slow down the start. A quota slows a
     * command down, and does not make it fail. A missing topic does.
     */
    private static final Config SYSTEM_CONFIG = ConfigFactory.parseString("""
            akka {
              actor.provider = local
              loggers = []
              loglevel = OFF
              stdout-loglevel = OFF
              log-dead-letters = off
              library-extensions = []
              daemonic = on
              jvm-shutdown-hooks = off
              coordinated-shutdown {
                run-by-jvm-shutdown-hook = off
                run-by-actor-system-terminate = off
              }
              # Answers need not change threads.
              io.tcp.worker-dispatcher = barnabas.client.dispatcher
            }
            barnabas.client.producer.wait-for-quota = on
            barnabas.client.consumer.wait-for-topics = off
            """);

    private final String bootstrap;
    private final Map<String, String> overrides;
    private final ActorSystem system;

    private Streams(String bootstrap, Map<String, String> overrides, ActorSystem system) {
        this.bootstrap = bootstrap;
        this.overrides = overrides;
        this.system = system;
    }

    /** @param overrides settings from the user, under kafka-clients' names */
    static Streams open(String bootstrap, Map<String, String> overrides) {
        Config config = SYSTEM_CONFIG.withFallback(ConfigFactory.defaultReference());
        return new Streams(bootstrap, overrides, ActorSystem.create("barnabas-cli", config));
    }

    public ActorSystem system() {
        return system;
    }

    public ProducerSettings<byte[], byte[]> producerSettings() {
        return ProducerSettings.create(system, new ByteArraySerializer(), new ByteArraySerializer())
                .withProperties(ClientConfigs.producer(bootstrap, overrides));
    }

    /**
     * The settings for a source of records.
     *
     * @param defaults those of the command; the user's settings take precedence
     */
    public ConsumerSettings<byte[], byte[]> consumerSettings(Map<String, String> defaults) {
        Map<String, String> all = new LinkedHashMap<>(defaults);
        all.putAll(overrides);
        return ConsumerSettings.create(system, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .withProperties(ClientConfigs.consumer(bootstrap, all));
    }

    /** The function with which a {@code LineSender} sends. */
    public Function<List<ProducerRecord<byte[], byte[]>>, CompletionStage<List<SendProducer.Outcome>>> sender() {
        // SendProducer refuses records above its limit. LineSender waits at its own limit, but may see an
        // acknowledgement a moment before SendProducer counts it. So the limit here is twice as high.
        int refusing = 2 * SendWindow.LINES_MAX;
        return SendProducer.create(producerSettings().withParallelism(refusing), system)::sendEach;
    }

    /**
     * Opens a client that asks for partitions and offsets.
     *
     * @param defaults those of the command; the user's settings take precedence
     */
    public TopicMetadata metadata(Map<String, String> defaults) {
        return metadata(consumerSettings(defaults));
    }

    public TopicMetadata metadata(ConsumerSettings<byte[], byte[]> settings) {
        return new TopicMetadata(MetadataClient.create(settings, Duration.ofMillis(ClientConfigs.TIMEOUT_MS), system));
    }

    @Override
    public void close() {
        system.terminate(); // there is no need to wait: the process ends soon
    }

    /**
     * Waits for a stage and returns its result. If it fails, this method throws the original exception if that is
     * unchecked, and otherwise wraps it.
     */
    public static <T> T await(CompletionStage<T> stage) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new CompletionException(failure.getCause());
        }
    }
}
