package barnabas.client;

import akka.actor.ClassicActorSystemProvider;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.produce.ProduceOptions;
import barnabas.client.transaction.TransactionSession;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link Producer} or {@link SendProducer}. Immutable: every {@code with} method returns a changed copy.
 * The defaults are in {@code reference.conf}, under {@code barnabas.client.producer} and
 * {@code barnabas.client.connection}.
 */
public final class ProducerSettings<K, V> {
    private static final Set<String> NOT_REQUIRED =
            Set.of(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG);

    private static final Set<String> PLUGINS =
            Set.of(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, ProducerConfig.PARTITIONER_CLASS_CONFIG);

    private static final Set<String> USED = Set.of(
            ProducerConfig.ACKS_CONFIG,
            ProducerConfig.BATCH_SIZE_CONFIG,
            ProducerConfig.COMPRESSION_TYPE_CONFIG,
            ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
            ProducerConfig.LINGER_MS_CONFIG,
            ProducerConfig.MAX_BLOCK_MS_CONFIG,
            ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
            ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG);

    private final Config producer;
    private final Config connection;
    private final Properties properties;
    private final UserCode<K, V> code;
    private final Own own;

    /** The objects that the user passed. */
    private record UserCode<K, V>(
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            @Nullable Function<ProducerSettings<K, V>, CompletionStage<ProducerSettings<K, V>>> enrich) {}

    /** The settings that Kafka's producer does not have. */
    private record Own(
            int parallelism,
            long bufferBytes,
            Duration closeTimeout,
            Duration eosCommitInterval,
            String transactionIdPrefix) {
        static Own of(Config producer) {
            return new Own(
                    producer.getInt("parallelism"),
                    producer.getBytes("buffer-bytes"),
                    producer.getDuration("close-timeout"),
                    producer.getDuration("eos-commit-interval"),
                    producer.getString("transaction-id-prefix"));
        }
    }

    private ProducerSettings(Config producer, Config connection, Properties properties, UserCode<K, V> code) {
        this.producer = producer;
        this.connection = connection;
        this.properties = properties;
        this.code = code;
        this.own = Own.of(producer);
    }

    /** Where the defaults are. */
    public static String configPath() {
        return "barnabas.client.producer";
    }

    /**
     * Reads {@code barnabas.client} in the system's configuration. If a serializer is null, each stream creates the
     * class that {@code key.serializer} or {@code value.serializer} names, configures it, and closes it at its end.
     */
    public static <K, V> ProducerSettings<K, V> create(
            ClassicActorSystemProvider system,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer) {
        Config config = system.classicSystem().settings().config();
        return create(
                config.getConfig(configPath()), config.getConfig(Defaults.CONNECTION), keySerializer, valueSerializer);
    }

    /** Reads {@code barnabas.client} in the system's configuration. The properties name an absent serializer. */
    public static <K, V> ProducerSettings<K, V> create(
            ClassicActorSystemProvider system,
            Optional<Serializer<K>> keySerializer,
            Optional<Serializer<V>> valueSerializer) {
        return create(system, keySerializer.orElse(null), valueSerializer.orElse(null));
    }

    /**
     * Reads a section like {@code barnabas.client.producer}. Missing keys, and {@code barnabas.client.connection},
     * come from {@code ConfigFactory.load()}. The properties name a serializer that is null.
     */
    public static <K, V> ProducerSettings<K, V> create(
            Config producer, @Nullable Serializer<K> keySerializer, @Nullable Serializer<V> valueSerializer) {
        return create(
                producer.withFallback(Defaults.loaded(configPath())),
                Defaults.loaded(Defaults.CONNECTION),
                keySerializer,
                valueSerializer);
    }

    /** Reads a section like {@code barnabas.client.producer}. The properties name an absent serializer. */
    public static <K, V> ProducerSettings<K, V> create(
            Config producer, Optional<Serializer<K>> keySerializer, Optional<Serializer<V>> valueSerializer) {
        return create(producer, keySerializer.orElse(null), valueSerializer.orElse(null));
    }

    /**
     * Reads sections with the same settings as {@code barnabas.client.producer} and {@code barnabas.client.connection}.
     */
    public static <K, V> ProducerSettings<K, V> create(
            Config producer,
            Config connection,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer) {
        Properties.requireUsableKafkaClients();
        Properties properties = Properties.of(
                ProducerConfig.configDef(),
                USED,
                NOT_REQUIRED,
                connection.getConfig("kafka-clients"),
                producer.getConfig("kafka-clients"));
        return new ProducerSettings<>(
                Defaults.withMissingKeys(producer, configPath()),
                connection,
                properties,
                new UserCode<>(keySerializer, valueSerializer, null));
    }

    /** Addresses for the first connection: {@code host:port}, separated by commas. */
    public ProducerSettings<K, V> withBootstrapServers(String servers) {
        return withProperty(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    }

    /** The name under which brokers see this client. */
    public ProducerSettings<K, V> withClientId(String clientId) {
        return withProperty(ProducerConfig.CLIENT_ID_CONFIG, clientId);
    }

    /**
     * Changes a setting of kafka-clients, such as {@code compression.type}. When the stream starts, an invalid value
     * fails it. The client logs one warning for all settings that have no effect.
     */
    public ProducerSettings<K, V> withProperty(String name, String value) {
        return copy(producer, properties.with(name, value));
    }

    /** Changes several settings of kafka-clients, as {@link #withProperty} does. */
    public ProducerSettings<K, V> withProperties(Map<String, String> values) {
        return copy(producer, properties.with(values));
    }

    /**
     * How many elements may be in progress at the same time. A stream waits at this limit, and a {@link SendProducer}
     * refuses further records.
     */
    public ProducerSettings<K, V> withParallelism(int newParallelism) {
        return with("parallelism", newParallelism);
    }

    /**
     * Approximately how many bytes of records may be in progress at the same time. A stream waits at this limit. It has
     * no effect on a {@link SendProducer}.
     */
    public ProducerSettings<K, V> withBufferBytes(long newBufferBytes) {
        return with("buffer-bytes", newBufferBytes);
    }

    /**
     * How long {@link SendProducer#close} waits for records in progress. After that, their results fail, although
     * brokers may have written the records.
     */
    public ProducerSettings<K, V> withCloseTimeout(Duration newCloseTimeout) {
        return with("close-timeout", newCloseTimeout);
    }

    /**
     * How often {@link Transactional} commits. A transaction also ends earlier when its records fill
     * {@code parallelism} or {@code buffer-bytes}, or when the consumer group takes a partition away.
     */
    public ProducerSettings<K, V> withEosCommitInterval(Duration newEosCommitInterval) {
        return with("eos-commit-interval", newEosCommitInterval);
    }

    /** The beginning of the random ids that {@link Transactional} uses if it gets no transactional id. */
    public ProducerSettings<K, V> withTransactionIdPrefix(String newTransactionIdPrefix) {
        return with("transaction-id-prefix", newTransactionIdPrefix);
    }

    /** Has no effect: the protocol runs on the client's own dispatcher, and stages on that of their stream. */
    public ProducerSettings<K, V> withDispatcher(String ignored) {
        return this;
    }

    /** Has no effect: streams share no producer, and each closes its own connections. */
    public ProducerSettings<K, V> withCloseProducerOnStop(boolean ignored) {
        return this;
    }

    /**
     * Completes the settings each time a producer starts, for example with addresses or passwords from another service.
     * If the function fails, so does the start.
     */
    public ProducerSettings<K, V> withEnrichCompletionStage(
            Function<ProducerSettings<K, V>, CompletionStage<ProducerSettings<K, V>>> function) {
        return withEnrichment(Objects.requireNonNull(function, "function"));
    }

    private ProducerSettings<K, V> withEnrichment(
            @Nullable Function<ProducerSettings<K, V>, CompletionStage<ProducerSettings<K, V>>> function) {
        return new ProducerSettings<>(
                producer, connection, properties, new UserCode<>(code.keySerializer, code.valueSerializer, function));
    }

    private ProducerSettings<K, V> with(String name, Object value) {
        return copy(producer.withValue(name, ConfigValueFactory.fromAnyRef(value)), properties);
    }

    private ProducerSettings<K, V> copy(Config newProducer, Properties newProperties) {
        return new ProducerSettings<>(newProducer, connection, newProperties, code);
    }

    /** The value that was given for a setting of kafka-clients, or an empty string. */
    public String getProperty(String name) {
        return properties.get(name);
    }

    /** All settings of kafka-clients that were given, by name. */
    public Map<String, String> getProperties() {
        return properties.all();
    }

    public int parallelism() {
        return own.parallelism;
    }

    public long bufferBytes() {
        return own.bufferBytes;
    }

    public Duration closeTimeout() {
        return own.closeTimeout;
    }

    public Duration eosCommitInterval() {
        return own.eosCommitInterval;
    }

    public String transactionIdPrefix() {
        return own.transactionIdPrefix;
    }

    /** The settings after the function of {@link #withEnrichCompletionStage}. Never throws. */
    CompletionStage<ProducerSettings<K, V>> enriched() {
        return code.enrich == null
                ? CompletableFuture.completedFuture(this)
                : Enrichment.of(withEnrichment(null), code.enrich);
    }

    /** @throws ClientException if a plugin is missing or cannot be created */
    ProducerPlugins<K, V> openPlugins() {
        return new ProducerPlugins<>(properties, code.keySerializer, code.valueSerializer);
    }

    /** The properties whose classes {@link #openPlugins} creates. */
    private Set<String> pluginProperties() {
        Set<String> names = new HashSet<>(PLUGINS);
        if (code.keySerializer == null) {
            names.add(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG);
        }
        if (code.valueSerializer == null) {
            names.add(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG);
        }
        return names;
    }

    /** The validated settings. */
    record Resolved(ConnectionOptions connection, ProduceOptions produce) {}

    /** The same settings for a producer that writes in transactions. They require idempotence. */
    ProducerSettings<K, V> forTransactions() {
        return withProperty(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");
    }

    /** @throws ClientException if a setting is invalid */
    TransactionSession.Options resolveTransactions(String transactionalId) {
        if (transactionalId.isEmpty()) {
            throw ClientException.giveUp("the transactional id is empty", null);
        }
        Properties.Parsed parsed = properties.parse(pluginProperties());
        Duration timeout = parsed.ms(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG);
        if (own.eosCommitInterval.compareTo(timeout) >= 0) {
            throw ClientException.giveUp(
                    "eos-commit-interval=" + own.eosCommitInterval.toMillis()
                            + "ms is not less than transaction.timeout.ms=" + timeout.toMillis(),
                    null);
        }
        return new TransactionSession.Options(
                transactionalId,
                timeout,
                parsed.ms(ProducerConfig.MAX_BLOCK_MS_CONFIG),
                Duration.ofMillis(deliveryTimeoutMs(parsed)));
    }

    /** @throws ClientException if a setting is invalid */
    Resolved resolve() {
        Properties.Parsed parsed = properties.parse(pluginProperties());
        boolean createTopics = !properties.get(Properties.CREATE_TOPICS).equals("false");
        short acks = acks(parsed.text(ProducerConfig.ACKS_CONFIG));
        boolean chosen = properties.has(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG);
        int inFlight = parsed.integer(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
        // As in Kafka's producer: with weaker acks or more requests in flight, it is idempotent only if the user
        // insists.
        boolean idempotent =
                parsed.flag(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG) && (chosen || (acks == -1 && inFlight <= 5));
        try {
            ProduceOptions produce = new ProduceOptions(
                    parsed.text(ProducerConfig.COMPRESSION_TYPE_CONFIG),
                    parsed.integer(ProducerConfig.BATCH_SIZE_CONFIG),
                    parsed.number(ProducerConfig.LINGER_MS_CONFIG),
                    parsed.integer(ProducerConfig.MAX_REQUEST_SIZE_CONFIG),
                    deliveryTimeoutMs(parsed),
                    producer.getBoolean("wait-for-quota"),
                    parsed.number(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG),
                    parsed.number(ProducerConfig.MAX_BLOCK_MS_CONFIG),
                    acks,
                    idempotent,
                    inFlight,
                    createTopics);
            return new Resolved(parsed.connection(connection, createTopics), produce);
        } catch (IllegalArgumentException nonsense) {
            throw ClientException.giveUp(String.valueOf(nonsense.getMessage()), nonsense);
        }
    }

    /**
     * As in Kafka's producer: the timeout must suffice for one request. If the user has not set it, it is raised to
     * that.
     */
    private long deliveryTimeoutMs(Properties.Parsed parsed) {
        long chosen = parsed.number(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG);
        long least = parsed.number(ProducerConfig.LINGER_MS_CONFIG)
                + parsed.number(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG);
        if (chosen < least && properties.has(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG)) {
            throw ClientException.giveUp(
                    "delivery.timeout.ms=" + chosen + " is less than linger.ms + request.timeout.ms=" + least, null);
        }
        return Math.max(chosen, least);
    }

    private static short acks(String text) {
        return text.equals("all") ? -1 : Short.parseShort(text);
    }
}
