package barnabas.server.config;

import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Users;
import barnabas.access.oauth.BearerTokens;
import barnabas.broker.Scrubber;
import barnabas.broker.transaction.TransactionRepair;
import barnabas.config.BalanceSettings;
import barnabas.config.ConfigException;
import barnabas.config.KnownKeys;
import barnabas.config.MirrorRows;
import barnabas.config.SchemaRows;
import barnabas.config.TieringRows;
import barnabas.config.TopicSettings.Flush;
import barnabas.group.GroupSettings;
import barnabas.log.CleanerSettings;
import barnabas.management.access.Access;
import barnabas.management.access.Tls;
import barnabas.model.BrokerId;
import barnabas.store.StoreLocation;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;
import barnabas.transaction.TransactionSettings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a broker: {@code application.conf} in the jar, overridden by the user's file and the
 * environment. The accessors have the names of the settings. {@link #config} is the whole configuration, resolved, and
 * {@link #allCertificates} are those of all ports.
 */
public record NodeConfig(
        BrokerId brokerId,
        Path dataDir,
        @Nullable String rack,
        boolean readsByRack,
        Endpoint kafka,
        Endpoint advertised,
        Protection protection,
        Map<String, Listener> listeners,
        boolean rebootstrapsProducers,
        Security security,
        Endpoint management,
        Access access,
        @Nullable Tls tls,
        @Nullable BrokerCertificates brokerCertificates,
        Endpoint cluster,
        Endpoint clusterBind,
        Endpoint replication,
        Endpoint replicationBind,
        List<Endpoint> seeds,
        List<BrokerId> voters,
        long metadataSnapshotBytes,
        Topics topics,
        Groups groups,
        Transactions transactions,
        BalanceSettings balance,
        LogDefaults log,
        Tiering tiering,
        Schemas schemas,
        Path mirrorSources,
        Limits limits,
        long eventsBytes,
        int threads,
        Config config,
        List<LiveCertificates> allCertificates) {

    /** A host and a port. With port 0, the operating system chooses a free one. */
    public record Endpoint(String host, int port) {
        @Override
        public String toString() {
            return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
        }
    }

    /** Whether a Kafka client can connect without saying who it is. */
    public boolean hasListenerWithoutLogin() {
        return !protection.identifiesClients()
                || listeners.values().stream()
                        .anyMatch(listener -> !listener.protection().identifiesClients());
    }

    /**
     * A further listener.
     *
     * @param bind its own address
     * @param advertised the address where its clients reach it
     */
    public record Listener(Endpoint bind, Endpoint advertised, Protection protection) {}

    /**
     * What a Kafka listener requires of its clients.
     *
     * @param certificates null without TLS
     * @param mechanisms those of SASL; empty without it
     */
    public record Protection(@Nullable PortCertificates certificates, List<String> mechanisms) {
        /** Whether a client has to say who it is. */
        boolean identifiesClients() {
            return !mechanisms.isEmpty() || (certificates != null && certificates.areRequiredOfClients());
        }

        /** The name of the protocol in Kafka. */
        public String protocol() {
            return (mechanisms.isEmpty() ? "" : "SASL_") + (certificates == null ? "PLAINTEXT" : "SSL");
        }
    }

    /**
     * Who the clients are, and what they may do.
     *
     * @param users those of the configuration file
     * @param tokens checks the tokens of OAuth; null if no listener accepts them
     * @param names finds users in certificates
     */
    public record Security(
            Users users,
            @Nullable BearerTokens tokens,
            Duration sessionMax,
            Authorizer.Mode authorization,
            Set<String> superUsers,
            boolean allowIfNoAcl,
            CertificateNames names) {}

    public record Topics(boolean autoCreate, int defaultPartitions, int defaultReplicationFactor) {}

    /** The settings of groups. The share partitions of this broker may take {@code shareMemoryBytes} (rule Q33). */
    public record Groups(
            int offsetsPartitions,
            int offsetsReplicationFactor,
            Set<String> heartbeatWaitClients,
            long shareMemoryBytes,
            GroupSettings settings) {}

    /**
     * The settings of transactions.
     *
     * @param version the newest transaction protocol that producers may use
     * @param twoPhaseCommit whether producers may take part in two-phase commits
     */
    public record Transactions(
            int partitions,
            int replicationFactor,
            int version,
            boolean twoPhaseCommit,
            TransactionSettings settings,
            TransactionRepair.Settings repair) {}

    /** Sizes and ages are -1 if the configuration says that there is no limit. */
    public record LogDefaults(
            long segmentBytes,
            Duration segmentAge,
            long retentionBytes,
            long retentionMs,
            Duration retentionCheckInterval,
            Cleaner cleaner,
            Scrubber.Settings scrubber,
            Flush flush) {}

    /** The settings of tiered storage. {@code store} is null if this broker has none. */
    public record Tiering(@Nullable StoreLocation store, long cacheBytes, Duration keepDeleted) {}

    /**
     * The settings of the schema registry.
     *
     * @param address null if this broker does not serve its port
     * @param insecure whether the port is declared to need no login
     */
    public record Schemas(@Nullable Endpoint address, boolean insecure, long bytes) {}

    /** The resources that compaction may use, and how often it looks for work. */
    public record Cleaner(CleanerSettings settings, Duration checkInterval) {}

    public record Limits(
            int requestBytes,
            int batchBytes,
            int connections,
            int connectionsPerIp,
            long inflightBytes,
            int inflightRequests,
            Duration idleTimeout,
            Duration requestTimeout,
            Duration authenticationTimeout,
            long producerBytes,
            int producersPerPartition,
            Duration producerAge,
            int replicas) {}

    /** Reads {@code file} over the defaults, or the defaults alone if it is null. Throws a {@link ConfigException}. */
    public static NodeConfig load(@Nullable Path file) {
        return load(file, warning -> {});
    }

    /**
     * Reads and checks the configuration.
     *
     * @param warn learns of unused variables BEFORE the values are checked, because they may explain an error
     */
    public static NodeConfig load(@Nullable Path file, Consumer<String> warn) {
        try {
            Config given = file == null ? ConfigFactory.empty() : ConfigFile.parse(file);
            UnusedVariables.warning(System.getenv(), given).ifPresent(warn);
            return of(file == null ? given : withMirrorSourcesBeside(file, given));
        } catch (com.typesafe.config.ConfigException broken) {
            throw new ConfigException("bad configuration: " + broken.getMessage(), broken);
        }
    }

    /** The file itself and the environment can name another folder. */
    private static Config withMirrorSourcesBeside(Path file, Config given) {
        String folder = Objects.requireNonNullElseGet(
                System.getenv(MirrorRows.SOURCES_DIR_VARIABLE),
                () -> file.resolveSibling(MirrorRows.DEFAULT_FOLDER).toString());
        return given.withFallback(
                ConfigValueFactory.fromAnyRef(folder).atPath("barnabas." + MirrorRows.SOURCES_DIR.name()));
    }

    /**
     * The defaults, for experiments on one machine: everything may be changed over HTTP, topics can be tiered, and the schema
     * registry is on.
     */
    public static NodeConfig development(Consumer<String> warn) {
        NodeConfig defaults = load(null, warn);
        Config changed =
                defaults.config().withValue("barnabas.management.writable", ConfigValueFactory.fromAnyRef(true));
        if (defaults.tiering().store() == null) {
            changed = changed.withValue(
                    "barnabas." + TieringRows.STORE.name(),
                    ConfigValueFactory.fromAnyRef(defaults.developmentStore().toString()));
        }
        if (!SchemaRows.ENABLED.isSet(defaults.config().getConfig("barnabas")) && isRegistryPortFree(defaults, warn)) {
            changed = changed.withValue("barnabas." + SchemaRows.ENABLED.name(), ConfigValueFactory.fromAnyRef(true));
        }
        return of(changed);
    }

    /** Rule R18: many other programs use the port 8081, and a user who wants no registry must still get a broker. */
    private static boolean isRegistryPortFree(NodeConfig defaults, Consumer<String> warn) {
        Config node = defaults.config().getConfig("barnabas");
        try {
            Endpoint address = new Endpoint(SchemaRows.HOST.read(node), SchemaRows.PORT.read(node));
            Ports.requireFree(List.of(new Ports.BindAddress("barnabas.schemas", address)));
            return true;
        } catch (ConfigException taken) {
            warn.accept("the schema registry is off: " + taken.getMessage() + " with BARNABAS_SCHEMAS_PORT");
            return false;
        }
    }

    /** The store of {@code start --dev}. It is the only one that a broker creates (rule U24). */
    public Path developmentStore() {
        return dataDir.toAbsolutePath().normalize().resolve("remote");
    }

    /** Reads a parsed configuration that is not resolved yet. */
    public static NodeConfig of(Config given) {
        return of(given, System.getenv());
    }

    public static NodeConfig of(Config given, Map<String, String> environment) {
        Config defaults = ConfigFactory.parseResources(NodeConfig.class.getClassLoader(), "application.conf");
        Config own = KafkaNames.translate(given);
        KnownKeys.require(own.root());
        Config all = EnvironmentVariables.resolve(own, defaults, environment);
        return new NodeConfigReader(all.getConfig("barnabas")).read(all);
    }

    /**
     * Whether the broker has no other broker among its seeds (rule F1). If so, it is a cluster of its own, unless
     * others have joined it.
     */
    public boolean isAlone() {
        return seeds.isEmpty() || seeds.equals(List.of(management));
    }

    /**
     * Whether this broker takes part in creating the metadata log (rule M2). A broker that finds others through its
     * seeds, and has no voters configured, does not: it adopts the cluster that it finds.
     */
    public boolean isFounder() {
        return voters.contains(brokerId) && (isAlone() || voters.size() > 1);
    }

    /** How many seeds must be present before a cluster can begin. With fewer, there could be two clusters. */
    int quorum() {
        return seeds.size() / 2 + 1;
    }

    /** The same configuration with another value of one setting. */
    public NodeConfig with(String path, Object value) {
        return of(config.withValue(path, ConfigValueFactory.fromAnyRef(value)));
    }
}
