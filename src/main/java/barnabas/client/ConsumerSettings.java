package barnabas.client;

import akka.actor.ClassicActorSystemProvider;
import barnabas.client.consume.ClusterReader;
import barnabas.client.consume.ConsumeOptions;
import barnabas.client.consume.GroupOptions;
import barnabas.client.consume.ShareOptions;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Failure;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link Consumer} source. Immutable: every {@code with} method returns a changed copy. The defaults are
 * in {@code reference.conf}, under {@code barnabas.client.consumer} and {@code barnabas.client.connection}.
 */
public final class ConsumerSettings<K, V> implements PollLoopSettings<ConsumerSettings<K, V>> {
    private static final Set<String> NOT_REQUIRED =
            Set.of(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG);

    private static final Set<String> PLUGINS = Set.of(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);

    private static final Set<String> USED = Set.of(
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            ConsumerConfig.CHECK_CRCS_CONFIG,
            ConsumerConfig.CLIENT_RACK_CONFIG,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            ConsumerConfig.FETCH_MIN_BYTES_CONFIG,
            ConsumerConfig.GROUP_ID_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
            ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
            ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG);

    private final Config consumer;
    private final Config connection;
    private final Properties properties;
    private final UserCode<K, V> code;
    private final Own own;

    /** The objects that the user passed. */
    private record UserCode<K, V>(
            @Nullable Deserializer<K> keyDeserializer,
            @Nullable Deserializer<V> valueDeserializer,
            @Nullable Function<ConsumerSettings<K, V>, CompletionStage<ConsumerSettings<K, V>>> enrich,
            OffsetResetListener resets) {}

    /** The settings that Kafka's consumer does not have. */
    private record Own(
            Duration commitTimeout,
            Duration revocationTimeout,
            Duration stopTimeout,
            Duration commitRefreshInterval,
            boolean waitsForTopics,
            ConnectionCheckerSettings connectionChecker,
            OffsetResetProtectionSettings resetProtection,
            ShareOptions share) {
        static Own of(Config consumer) {
            boolean never = Set.of("infinite", "off").contains(consumer.getString("commit-refresh-interval"));
            return new Own(
                    consumer.getDuration("commit-timeout"),
                    consumer.getDuration("revocation-timeout"),
                    notNegative(consumer, "stop-timeout"),
                    never ? Duration.ZERO : notNegative(consumer, "commit-refresh-interval"),
                    consumer.getBoolean("wait-for-topics"),
                    ConnectionCheckerSettings.create(consumer.getConfig(ConnectionCheckerSettings.configPath())),
                    OffsetResetProtectionSettings.create(
                            consumer.getConfig(OffsetResetProtectionSettings.configPath())),
                    share(consumer));
        }

        private static ShareOptions share(Config consumer) {
            int records = consumer.getInt("share-buffer-size");
            long expected = consumer.getLong("share-expected-records");
            if (records < 0) {
                throw new IllegalArgumentException("share-buffer-size=" + records + " is negative");
            } else if (expected < 0) {
                throw new IllegalArgumentException("share-expected-records=" + expected + " is negative");
            }
            return new ShareOptions(
                    records, expected == 0 ? Long.MAX_VALUE : expected, notNegative(consumer, "max-processing-time"));
        }

        private static Duration notNegative(Config consumer, String name) {
            Duration value = consumer.getDuration(name);
            if (value.isNegative()) {
                throw new IllegalArgumentException(name + "=" + value.toMillis() + "ms is negative");
            }
            return value;
        }
    }

    private ConsumerSettings(Config consumer, Config connection, Properties properties, UserCode<K, V> code) {
        this.consumer = consumer;
        this.connection = connection;
        this.properties = properties;
        this.code = code;
        this.own = Own.of(consumer);
    }

    /** Where the defaults are. */
    public static String configPath() {
        return "barnabas.client.consumer";
    }

    /**
     * Reads {@code barnabas.client} in the system's configuration. If a deserializer is null, each stream creates the
     * class that {@code key.deserializer} or {@code value.deserializer} names, configures it, and closes it at its end.
     */
    public static <K, V> ConsumerSettings<K, V> create(
            ClassicActorSystemProvider system,
            @Nullable Deserializer<K> keyDeserializer,
            @Nullable Deserializer<V> valueDeserializer) {
        Config config = system.classicSystem().settings().config();
        return create(
                config.getConfig(configPath()),
                config.getConfig(Defaults.CONNECTION),
                keyDeserializer,
                valueDeserializer);
    }

    /** Reads {@code barnabas.client} in the system's configuration. The properties name an absent deserializer. */
    public static <K, V> ConsumerSettings<K, V> create(
            ClassicActorSystemProvider system,
            Optional<Deserializer<K>> keyDeserializer,
            Optional<Deserializer<V>> valueDeserializer) {
        return create(system, keyDeserializer.orElse(null), valueDeserializer.orElse(null));
    }

    /**
     * Reads a section like {@code barnabas.client.consumer}. Missing keys, and {@code barnabas.client.connection},
     * come from {@code ConfigFactory.load()}. The properties name a deserializer that is null.
     */
    public static <K, V> ConsumerSettings<K, V> create(
            Config consumer, @Nullable Deserializer<K> keyDeserializer, @Nullable Deserializer<V> valueDeserializer) {
        return create(
                consumer.withFallback(Defaults.loaded(configPath())),
                Defaults.loaded(Defaults.CONNECTION),
                keyDeserializer,
                valueDeserializer);
    }

    /** Reads a section like {@code barnabas.client.consumer}. The properties name an absent deserializer. */
    public static <K, V> ConsumerSettings<K, V> create(
            Config consumer, Optional<Deserializer<K>> keyDeserializer, Optional<Deserializer<V>> valueDeserializer) {
        return create(consumer, keyDeserializer.orElse(null), valueDeserializer.orElse(null));
    }

    /**
     * Reads sections with the same settings as {@code barnabas.client.consumer} and {@code barnabas.client.connection}.
     */
    public static <K, V> ConsumerSettings<K, V> create(
            Config consumer,
            Config connection,
            @Nullable Deserializer<K> keyDeserializer,
            @Nullable Deserializer<V> valueDeserializer) {
        Properties.requireUsableKafkaClients();
        Properties properties = Properties.of(
                ConsumerConfig.configDef(),
                USED,
                NOT_REQUIRED,
                connection.getConfig("kafka-clients"),
                consumer.getConfig("kafka-clients"));
        return new ConsumerSettings<>(
                Defaults.withMissingKeys(consumer, configPath()),
                connection,
                properties,
                new UserCode<>(keyDeserializer, valueDeserializer, null, (partition, from, to) -> {}));
    }

    /** Addresses for the first connection: {@code host:port}, separated by commas. */
    public ConsumerSettings<K, V> withBootstrapServers(String servers) {
        return withProperty(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    }

    /** The consumer group. It is required to subscribe to topics, and to commit offsets. */
    public ConsumerSettings<K, V> withGroupId(String groupId) {
        return withProperty(ConsumerConfig.GROUP_ID_CONFIG, groupId);
    }

    /**
     * Makes the source a static member of its group (KIP-345). If it restarts within the group's session timeout, it
     * gets its partitions back, without a rebalance. Until then, nobody reads them. After a crash, the new instance
     * waits until the old one's session has timed out. Each running source needs its own id.
     */
    public ConsumerSettings<K, V> withGroupInstanceId(String instanceId) {
        return withProperty(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, instanceId);
    }

    /** The name under which brokers see this client. */
    public ConsumerSettings<K, V> withClientId(String clientId) {
        return withProperty(ConsumerConfig.CLIENT_ID_CONFIG, clientId);
    }

    /**
     * Changes a setting of kafka-clients, such as {@code auto.offset.reset}. When the stream starts, an invalid value
     * fails it. The client logs one warning for all settings that have no effect.
     */
    @Override
    public ConsumerSettings<K, V> withProperty(String name, String value) {
        return copy(consumer, properties.with(name, value));
    }

    /** Changes several settings of kafka-clients, as {@link #withProperty} does. */
    public ConsumerSettings<K, V> withProperties(Map<String, String> values) {
        return copy(consumer, properties.with(values));
    }

    /** How long a commit is retried before it fails. */
    public ConsumerSettings<K, V> withCommitTimeout(Duration newCommitTimeout) {
        return with("commit-timeout", newCommitTimeout);
    }

    /** How long a revoked partition waits until the records that were read from it are committed. */
    public ConsumerSettings<K, V> withRevocationTimeout(Duration newRevocationTimeout) {
        return with("revocation-timeout", newRevocationTimeout);
    }

    /** How long a source that has ended waits for the commits of the records that it has emitted, at most. */
    public ConsumerSettings<K, V> withStopTimeout(Duration newStopTimeout) {
        return with("stop-timeout", newStopTimeout);
    }

    /** How often a source commits its last offsets again, so that they do not expire. Zero means never. */
    public ConsumerSettings<K, V> withCommitRefreshInterval(Duration newCommitRefreshInterval) {
        return with("commit-refresh-interval", newCommitRefreshInterval);
    }

    /** How long a share source renews the lock of a record that the stream has not acknowledged. */
    public ConsumerSettings<K, V> withMaxProcessingTime(Duration newMaxProcessingTime) {
        return with("max-processing-time", newMaxProcessingTime);
    }

    /** How many records a share source fetches ahead of demand, at most. With 0, it fetches only on demand. */
    public ConsumerSettings<K, V> withShareBufferSize(int records) {
        return with("share-buffer-size", records);
    }

    /**
     * Tells a share source that its stream ends after so many records, as with {@code take}. The source fetches none beyond these
     * ahead of demand, because they would lose an attempt.
     */
    public ConsumerSettings<K, V> withShareExpectedRecords(long records) {
        return with("share-expected-records", records);
    }

    /** Whether and when a source fails because no broker responds any more. */
    public ConsumerSettings<K, V> withConnectionChecker(ConnectionCheckerSettings checker) {
        return with(
                ConnectionCheckerSettings.configPath(),
                Map.of(
                        "enable", checker.enable(),
                        "max-retries", checker.maxRetries(),
                        "check-interval", checker.checkInterval(),
                        "backoff-factor", checker.factor()));
    }

    /** Whether a source refuses to read old records again after an unexpected offset reset. */
    public ConsumerSettings<K, V> withResetProtectionSettings(OffsetResetProtectionSettings protection) {
        return with(
                OffsetResetProtectionSettings.configPath(),
                Map.of(
                        "enable", protection.enable(),
                        "offset-threshold", protection.offsetThreshold(),
                        "time-threshold", protection.timeThreshold()));
    }

    /**
     * Completes the settings each time a source starts, for example with addresses or passwords from another service.
     * If the function fails, so does the start.
     */
    public ConsumerSettings<K, V> withEnrichCompletionStage(
            Function<ConsumerSettings<K, V>, CompletionStage<ConsumerSettings<K, V>>> function) {
        return withEnrichment(Objects.requireNonNull(function, "function"));
    }

    private ConsumerSettings<K, V> withEnrichment(
            @Nullable Function<ConsumerSettings<K, V>, CompletionStage<ConsumerSettings<K, V>>> function) {
        return new ConsumerSettings<>(
                consumer,
                connection,
                properties,
                new UserCode<>(code.keyDeserializer, code.valueDeserializer, function, code.resets));
    }

    /** Tells the listener whenever a source continues elsewhere than at its offset. The client also logs a warning then. */
    public ConsumerSettings<K, V> withOffsetResetListener(OffsetResetListener listener) {
        return new ConsumerSettings<>(
                consumer,
                connection,
                properties,
                new UserCode<>(code.keyDeserializer, code.valueDeserializer, code.enrich, listener));
    }

    private ConsumerSettings<K, V> with(String name, Object value) {
        return copy(consumer.withValue(name, ConfigValueFactory.fromAnyRef(value)), properties);
    }

    private ConsumerSettings<K, V> copy(Config newConsumer, Properties newProperties) {
        return new ConsumerSettings<>(newConsumer, connection, newProperties, code);
    }

    /** The value that was given for a setting of kafka-clients, or an empty string. */
    public String getProperty(String name) {
        return properties.get(name);
    }

    /** All settings of kafka-clients that were given, by name. */
    public Map<String, String> getProperties() {
        return properties.all();
    }

    public Duration commitTimeout() {
        return own.commitTimeout;
    }

    public Duration revocationTimeout() {
        return own.revocationTimeout;
    }

    public Duration stopTimeout() {
        return own.stopTimeout;
    }

    public ConnectionCheckerSettings connectionCheckerSettings() {
        return own.connectionChecker;
    }

    public OffsetResetProtectionSettings resetProtectionSettings() {
        return own.resetProtection;
    }

    /** Null means never. */
    @Nullable Duration commitRefreshInterval() {
        return own.commitRefreshInterval.isZero() ? null : own.commitRefreshInterval;
    }

    ShareOptions shareOptions() {
        return own.share;
    }

    boolean waitsForTopics() {
        return own.waitsForTopics;
    }

    /** The settings after the function of {@link #withEnrichCompletionStage}. Never throws. */
    CompletionStage<ConsumerSettings<K, V>> enriched() {
        return code.enrich == null
                ? CompletableFuture.completedFuture(this)
                : Enrichment.of(withEnrichment(null), code.enrich);
    }

    /** @throws ClientException if a plugin is missing or cannot be created */
    ConsumerPlugins<K, V> openPlugins() {
        return new ConsumerPlugins<>(properties, code.keyDeserializer, code.valueDeserializer);
    }

    /** The properties whose classes {@link #openPlugins} creates. */
    private Set<String> pluginProperties() {
        Set<String> names = new HashSet<>(PLUGINS);
        if (code.keyDeserializer == null) {
            names.add(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG);
        }
        if (code.valueDeserializer == null) {
            names.add(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG);
        }
        return names;
    }

    /** The validated settings. */
    record Resolved(ConnectionOptions connection, ConsumeOptions consume, GroupOptions group) {
        /** @param broken called if the reader cannot work, for example because no broker responds */
        ClusterReader reader(ClientActor actor, Duration timeout, java.util.function.Consumer<Failure> broken) {
            return new ClusterReader(actor, actor.links(connection), connection, consume, group, timeout, broken);
        }
    }

    /** @throws ClientException if a setting is invalid */
    Resolved resolve() {
        Properties.Parsed parsed = properties.parse(pluginProperties());
        ConsumeOptions consume = new ConsumeOptions(
                parsed.integer(ConsumerConfig.FETCH_MIN_BYTES_CONFIG),
                parsed.integer(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG),
                parsed.integer(ConsumerConfig.FETCH_MAX_BYTES_CONFIG),
                parsed.integer(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG),
                consumer.getBytes("buffer-bytes"),
                parsed.text(ConsumerConfig.ISOLATION_LEVEL_CONFIG)
                        .toLowerCase(Locale.ROOT)
                        .equals("read_committed"),
                properties.get(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG).isEmpty()
                        ? ConsumeOptions.Reset.NOT_SET
                        : reset(parsed.text(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG)),
                parsed.text(ConsumerConfig.CLIENT_RACK_CONFIG),
                parsed.flag(ConsumerConfig.CHECK_CRCS_CONFIG),
                parsed.number(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG),
                waitsForTopics(),
                code.resets::onReset);
        GroupOptions group = new GroupOptions(
                properties.get(ConsumerConfig.GROUP_ID_CONFIG),
                optional(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG),
                optional(ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG),
                parsed.integer(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG),
                own.commitTimeout);
        boolean createTopics = parsed.flag(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG);
        return new Resolved(parsed.connection(connection, createTopics), consume, group);
    }

    private @Nullable String optional(String name) {
        String value = properties.get(name);
        return value.isEmpty() ? null : value;
    }

    private static ConsumeOptions.Reset reset(String policy) {
        return switch (policy.toLowerCase(Locale.ROOT)) {
            case "earliest" -> ConsumeOptions.Reset.EARLIEST;
            case "latest" -> ConsumeOptions.Reset.LATEST;
            case "none" -> ConsumeOptions.Reset.NONE;
            default ->
                throw ClientException.giveUp(
                        "auto.offset.reset=" + policy + " is invalid: use earliest, latest or none", null);
        };
    }
}
