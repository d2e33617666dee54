package barnabas.server.config;

import barnabas.broker.Scrubber;
import barnabas.broker.transaction.TransactionRepair;
import barnabas.config.AccessRows;
import barnabas.config.BalanceMode;
import barnabas.config.BalanceRows;
import barnabas.config.BalanceSettings;
import barnabas.config.ConfigException;
import barnabas.config.DoubtfulTimes;
import barnabas.config.GroupConfigs;
import barnabas.config.GroupRows;
import barnabas.config.KnownKeys;
import barnabas.config.LimitRows;
import barnabas.config.LogRows;
import barnabas.config.ManagementRows;
import barnabas.config.MirrorRows;
import barnabas.config.NodeRows;
import barnabas.config.SchemaRows;
import barnabas.config.Setting;
import barnabas.config.ShareRows;
import barnabas.config.TlsRows;
import barnabas.config.TopicRows;
import barnabas.config.TopicSettings.Flush;
import barnabas.config.TransactionRows;
import barnabas.group.ConsumerSettings;
import barnabas.group.ConsumerSettings.MigrationPolicy;
import barnabas.group.GroupSettings;
import barnabas.group.InitialDelay;
import barnabas.log.CleanerSettings;
import barnabas.management.access.Access;
import barnabas.management.access.PasswordHash;
import barnabas.model.BrokerId;
import barnabas.server.config.NodeConfig.Cleaner;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.server.config.NodeConfig.Groups;
import barnabas.server.config.NodeConfig.Limits;
import barnabas.server.config.NodeConfig.Listener;
import barnabas.server.config.NodeConfig.LogDefaults;
import barnabas.server.config.NodeConfig.Protection;
import barnabas.server.config.NodeConfig.Schemas;
import barnabas.server.config.NodeConfig.Topics;
import barnabas.server.config.NodeConfig.Transactions;
import barnabas.tls.CertificateCache;
import barnabas.transaction.TransactionSettings;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a {@link NodeConfig}. Each setting checks its own value. This class checks those that depend on each other.
 *
 * @param node the section {@code barnabas}, resolved and without unknown settings
 */
record NodeConfigReader(Config node) {
    /** A replica takes less than a third of this. The rest of the heap is for requests, producers and caches. */
    private static final int HEAP_BYTES_PER_REPLICA = 64 << 10;

    private static final long SCHEMA_BYTES_BY_DEFAULT_MAX = 64 << 20;

    private static final String DISCOVERY =
            "akka.management.cluster.bootstrap.contact-point-discovery.discovery-method";

    private static final Pattern URL = Pattern.compile("^https?://([^/]*)/?$", Pattern.CASE_INSENSITIVE);

    NodeConfig read(Config all) {
        Endpoint kafka = endpoint(NodeRows.KAFKA_HOST, NodeRows.KAFKA_PORT);
        Endpoint management = endpoint(ManagementRows.HOST, ManagementRows.PORT);
        Endpoint cluster = endpoint(NodeRows.CLUSTER_HOST, NodeRows.CLUSTER_PORT);
        if (Hosts.isWildcard(cluster.host())) {
            throw invalid(
                    NodeRows.CLUSTER_HOST,
                    "the other brokers connect to this address, and none can connect to '" + cluster.host()
                            + "': to choose where this broker listens, set cluster.bind-host");
        }
        Endpoint replication = new Endpoint(cluster.host(), read(NodeRows.REPLICATION_PORT));
        CertificateCache certificates = new CertificateCache();
        Protection protection = new ProtectionReader(node, certificates).of("kafka");
        Map<String, Listener> listeners = listeners(kafka, certificates);
        List<Protection> protections = Stream.concat(
                        Stream.of(protection), listeners.values().stream().map(Listener::protection))
                .toList();
        String rack = read(NodeRows.RACK);
        int threads = read(NodeRows.THREADS);
        Access access = access();
        NodeConfig read = new NodeConfig(
                new BrokerId(read(NodeRows.BROKER_ID)),
                Path.of(read(NodeRows.DATA_DIR)),
                rack.isEmpty() ? null : rack,
                read(NodeRows.REPLICA_SELECTOR).equals(NodeRows.RACK_AWARE_SELECTOR),
                kafka,
                advertised("kafka", endpoint(NodeRows.KAFKA_ADVERTISED_HOST, NodeRows.KAFKA_ADVERTISED_PORT), kafka),
                protection,
                listeners,
                read(NodeRows.KAFKA_REBOOTSTRAP_PRODUCERS),
                new SecurityReader(node).read(protections),
                management,
                access,
                new CertificateReader(node, certificates).ofManagement(),
                new CertificateReader(node, certificates).ofBrokers(),
                cluster,
                withDefaults(endpoint(NodeRows.CLUSTER_BIND_HOST, NodeRows.CLUSTER_BIND_PORT), cluster),
                replication,
                withDefaults(endpoint(NodeRows.REPLICATION_BIND_HOST, NodeRows.REPLICATION_BIND_PORT), replication),
                seeds(management),
                voters(),
                read(NodeRows.METADATA_SNAPSHOT_BYTES),
                new Topics(
                        read(TopicRows.AUTO_CREATE),
                        read(TopicRows.DEFAULT_PARTITIONS),
                        read(TopicRows.DEFAULT_REPLICATION_FACTOR)),
                groups(),
                transactions(),
                balance(),
                log(),
                new TieringReader(node).read(),
                schemas(access),
                Path.of(read(MirrorRows.SOURCES_DIR)),
                limits(),
                read(NodeRows.EVENTS_BYTES),
                threads == 0 ? Runtime.getRuntime().availableProcessors() : threads,
                all,
                certificates.all());
        DoubtfulTimes.requireHarmless(node);
        requireSeedsOf(read);
        new CertificateUses(read).declare();
        List<String> exposed = ExposedPorts.of(read);
        if (!exposed.isEmpty() && read(AccessRows.EXPOSED).equals("refuse")) {
            throw invalid(AccessRows.EXPOSED, exposed.get(0));
        }
        return read;
    }

    private <T> T read(Setting<T> setting) {
        return setting.read(node);
    }

    private ConfigException invalid(Setting<?> setting, String reason) {
        return setting.invalidValue(node, reason);
    }

    private Map<String, Listener> listeners(Endpoint kafka, CertificateCache certificates) {
        Map<String, Listener> listeners = new TreeMap<>();
        for (String name : read(NodeRows.KAFKA_LISTENERS).root().keySet()) {
            if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
                throw invalid(NodeRows.KAFKA_LISTENERS, "'" + name + "' is not a valid name for a listener");
            }
            String path = NodeRows.KAFKA_LISTENERS.name() + "." + name;
            NodeConfigReader listener = new NodeConfigReader(
                    node.withFallback(likeTheMainOne(path)).withFallback(KnownKeys.LISTENER.atPath(path)));
            Endpoint bind = withDefaults(
                    listener.endpoint(
                            NodeRows.KAFKA_HOST.withName(path + ".host"), NodeRows.KAFKA_PORT.withName(path + ".port")),
                    kafka);
            if (bind.port() == kafka.port()) {
                throw invalid(
                        NodeRows.KAFKA_LISTENERS.withName(path),
                        "its port must be set, and differ from that of barnabas.kafka");
            }
            Endpoint configured = listener.endpoint(
                    NodeRows.KAFKA_ADVERTISED_HOST.withName(path + ".advertised-host"),
                    NodeRows.KAFKA_ADVERTISED_PORT.withName(path + ".advertised-port"));
            listeners.put(
                    name,
                    new Listener(
                            bind,
                            advertised(path, configured, bind),
                            new ProtectionReader(listener.node(), certificates).of(path)));
        }
        return listeners;
    }

    /** A listener is as well protected as the main one, unless its own settings say otherwise. */
    private Config likeTheMainOne(String path) {
        Config main = node.getConfig("kafka");
        Config protection = main.withOnlyPath("protocol")
                .withFallback(main.withOnlyPath("client-certificates"))
                .withFallback(main.withOnlyPath("mechanisms"));
        return (node.hasPath(path + ".tls") ? protection : protection.withFallback(main.withOnlyPath("tls")))
                .atPath(path);
    }

    /** The address that clients are told to use. */
    private Endpoint advertised(String path, Endpoint configured, Endpoint bind) {
        Endpoint advertised = withDefaults(configured, bind);
        if (Hosts.isWildcard(advertised.host())) {
            throw invalid(
                    NodeRows.KAFKA_LISTENERS.withName(path),
                    "no client can connect to '" + advertised.host() + "': set " + path
                            + ".advertised-host to the address where clients reach this broker");
        }
        return advertised;
    }

    private Access access() {
        Access access = new Access(
                read(ManagementRows.USER),
                read(ManagementRows.PASSWORD),
                isGiven(TlsRows.BROKER.certificate()) && !read(ManagementRows.INSECURE),
                read(ManagementRows.INSECURE),
                read(ManagementRows.WRITABLE));
        if (access.asksForPassword()
                && (access.user().isEmpty() || access.user().indexOf(':') >= 0)) {
            throw invalid(ManagementRows.USER, "it must be a name without a colon");
        }
        if (PasswordHash.isHash(access.password())) {
            requireHash(access.password());
        }
        requireGuarded(access, ManagementRows.HOST, ManagementRows.INSECURE);
        return access;
    }

    /** Both ports for HTTP have the password and the certificate of the management port (rule R18). */
    private void requireGuarded(Access access, Setting<String> hostSetting, Setting<Boolean> insecure) {
        String host = read(hostSetting);
        // management.tls is no guard, because it authenticates only the broker.
        if (!access.identifiesClients() && !read(insecure) && !Hosts.isLoopback(host)) {
            throw invalid(
                    hostSetting,
                    "other machines can reach '" + host + "' without a password: set management.password,"
                            + " barnabas.tls, or " + insecure.name()
                            + " = true if only trusted machines can reach it");
        }
    }

    private Schemas schemas(Access access) {
        Endpoint address = endpoint(SchemaRows.HOST, SchemaRows.PORT);
        boolean isEnabled = read(SchemaRows.ENABLED);
        if (isEnabled) {
            requireGuarded(access, SchemaRows.HOST, SchemaRows.INSECURE);
        }
        // A large text can take three times its bytes on the heap: two for each character, in whole regions of G1.
        long bytes = read(SchemaRows.BYTES);
        return new Schemas(
                isEnabled ? address : null,
                read(SchemaRows.INSECURE),
                bytes == 0
                        ? Math.min(
                                SCHEMA_BYTES_BY_DEFAULT_MAX,
                                Runtime.getRuntime().maxMemory() / 16)
                        : bytes);
    }

    private boolean isGiven(Setting<String> setting) {
        return !read(setting).isEmpty();
    }

    private void requireHash(String password) {
        try {
            PasswordHash.parse(password);
        } catch (IllegalArgumentException damaged) {
            throw invalid(ManagementRows.PASSWORD, "the hash cannot be read: " + damaged.getMessage());
        }
    }

    private List<BrokerId> voters() {
        List<BrokerId> voters = read(NodeRows.CLUSTER_VOTERS).stream()
                .map(BrokerId::new)
                .distinct()
                .toList();
        if (voters.isEmpty()) {
            throw invalid(NodeRows.CLUSTER_VOTERS, "there must be at least one voter");
        }
        return voters;
    }

    /**
     * A broker that is its only seed would begin a cluster of its own at each start, and wait there for voters that
     * look for it elsewhere.
     */
    private void requireSeedsOf(NodeConfig read) {
        if (read.isAlone() && !read.voters().equals(List.of(read.brokerId()))) {
            throw invalid(
                    NodeRows.CLUSTER_SEEDS,
                    "they are " + read(NodeRows.CLUSTER_SEEDS)
                            + " and must be the management addresses of all voters, which are brokers "
                            + read.voters());
        }
    }

    /**
     * A broker that is its only seed may use the name by which others will know it. If the seeds are not a list of
     * brokers, as in Kubernetes, their names say nothing.
     */
    private List<Endpoint> seeds(Endpoint management) {
        List<Endpoint> seeds =
                read(NodeRows.CLUSTER_SEEDS).stream().map(this::seed).distinct().toList();
        boolean namesItself = seeds.size() == 1
                && !seeds.get(0).equals(management)
                && node.getString(DISCOVERY).equals("config")
                && Hosts.reaches(seeds.get(0), management);
        return namesItself ? List.of(management) : seeds;
    }

    /** Reads {@code host:port} or {@code [host]:port}, also within the URL that a broker prints when it starts. */
    private Endpoint seed(String written) {
        String text = URL.matcher(written).replaceFirst("$1");
        int colon = text.lastIndexOf(':');
        try {
            String host = text.substring(0, colon);
            int port = Integer.parseInt(text.substring(colon + 1));
            boolean brackets = host.startsWith("[") && host.endsWith("]");
            if (!host.isEmpty() && NodeRows.KAFKA_HOST.allows(host) && port >= 0 && port <= 65_535) {
                return new Endpoint(brackets ? host.substring(1, host.length() - 1) : host, port);
            }
        } catch (IndexOutOfBoundsException | NumberFormatException noAddress) {
            // The exception below reports this.
        }
        throw invalid(NodeRows.CLUSTER_SEEDS, "'" + written + "' is not host:port");
    }

    private Groups groups() {
        GroupConfigs.requireShareDefaults(node);
        // The broker reads these later, when it has opened its data. A wrong value must stop the start before that.
        List.of(ShareRows.SESSIONS, ShareRows.DEAD_LETTER_PREFIX, ShareRows.DEAD_LETTER_AUTO_CREATE)
                .forEach(this::read);
        long shareMemory = read(ShareRows.MEMORY_BYTES);
        return new Groups(
                read(GroupRows.OFFSETS_PARTITIONS),
                read(GroupRows.OFFSETS_REPLICATION_FACTOR),
                Set.copyOf(read(GroupRows.HEARTBEAT_WAIT_CLIENTS)),
                shareMemory == 0 ? Runtime.getRuntime().maxMemory() / 16 : shareMemory,
                new GroupSettings(
                        read(GroupRows.SESSION_TIMEOUT_MIN),
                        read(GroupRows.SESSION_TIMEOUT_MAX),
                        new InitialDelay(read(GroupRows.INITIAL_DELAY), GroupRows.INITIAL_DELAY.isSet(node)),
                        read(GroupRows.HEARTBEAT_WAIT),
                        read(GroupRows.MEMBERS),
                        read(GroupRows.OFFSET_METADATA_BYTES),
                        read(GroupRows.OFFSETS_RETENTION),
                        consumerGroups(),
                        shareMembers()));
    }

    private ConsumerSettings consumerGroups() {
        try {
            return new ConsumerSettings(
                    read(GroupRows.CONSUMER_SESSION_TIMEOUT),
                    new ConsumerSettings.Range(
                            read(GroupRows.CONSUMER_SESSION_TIMEOUT_MIN), read(GroupRows.CONSUMER_SESSION_TIMEOUT_MAX)),
                    read(GroupRows.CONSUMER_HEARTBEAT_INTERVAL),
                    new ConsumerSettings.Range(
                            read(GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MIN),
                            read(GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MAX)),
                    read(GroupRows.CONSUMER_HEARTBEAT_INTERVAL_OF_SMALL_GROUPS),
                    read(GroupRows.CONSUMER_MEMBERS),
                    read(GroupRows.CONSUMER_ASSIGNORS),
                    MigrationPolicy.valueOf(
                            read(GroupRows.CONSUMER_MIGRATION_POLICY).toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException unknown) {
            throw new ConfigException("bad barnabas.groups.consumer: " + unknown.getMessage(), unknown);
        }
    }

    private ConsumerSettings shareMembers() {
        try {
            return ConsumerSettings.ofShareGroups(
                    read(ShareRows.SESSION_TIMEOUT),
                    new ConsumerSettings.Range(
                            read(ShareRows.SESSION_TIMEOUT_MIN), read(ShareRows.SESSION_TIMEOUT_MAX)),
                    read(ShareRows.HEARTBEAT_INTERVAL),
                    new ConsumerSettings.Range(
                            read(ShareRows.HEARTBEAT_INTERVAL_MIN), read(ShareRows.HEARTBEAT_INTERVAL_MAX)),
                    read(GroupRows.CONSUMER_HEARTBEAT_INTERVAL_OF_SMALL_GROUPS),
                    read(ShareRows.MEMBERS));
        } catch (IllegalArgumentException unfit) {
            throw new ConfigException("bad barnabas.groups.share: " + unfit.getMessage(), unfit);
        }
    }

    private Transactions transactions() {
        return new Transactions(
                read(TransactionRows.PARTITIONS),
                read(TransactionRows.REPLICATION_FACTOR),
                read(TransactionRows.VERSION),
                read(TransactionRows.TWO_PHASE_COMMIT),
                new TransactionSettings(
                        read(TransactionRows.TIMEOUT_MAX),
                        read(TransactionRows.ID_EXPIRY),
                        read(TransactionRows.END_WAIT_MAX),
                        read(TransactionRows.IDS_MAX)),
                new TransactionRepair.Settings(
                        read(TransactionRows.REPAIR_ENABLED),
                        read(TransactionRows.REPAIR_INTERVAL),
                        read(TransactionRows.TIMEOUT_MAX)));
    }

    private BalanceSettings balance() {
        return new BalanceSettings(
                BalanceMode.of(read(BalanceRows.INITIAL_MODE)).orElseThrow(),
                read(BalanceRows.INTERVAL),
                read(BalanceRows.SETTLE),
                read(BalanceRows.REPLACE_AFTER),
                read(BalanceRows.DISK_LIMIT));
    }

    private LogDefaults log() {
        return new LogDefaults(
                read(LogRows.SEGMENT_BYTES),
                read(LogRows.SEGMENT_AGE),
                read(LogRows.RETENTION_BYTES),
                read(LogRows.RETENTION_MS),
                read(LogRows.RETENTION_CHECK_INTERVAL),
                new Cleaner(
                        new CleanerSettings(
                                read(LogRows.CLEANER_THREADS),
                                (int) Math.min(Integer.MAX_VALUE - 64L, read(LogRows.CLEANER_BUFFER_BYTES)),
                                read(LogRows.CLEANER_BYTES_PER_SECOND)),
                        read(LogRows.CLEANER_CHECK_INTERVAL)),
                new Scrubber.Settings(read(LogRows.SCRUBBER_BYTES_PER_SECOND), read(LogRows.SCRUBBER_INTERVAL)),
                Flush.valueOf(read(LogRows.FLUSH).toUpperCase(Locale.ROOT)));
    }

    private Limits limits() {
        long inflight = read(LimitRows.INFLIGHT_BYTES);
        long producers = read(LimitRows.PRODUCER_BYTES);
        int producersMax = read(LimitRows.PRODUCERS_PER_PARTITION);
        int replicas = read(LimitRows.REPLICAS);
        return new Limits(
                read(LimitRows.REQUEST_BYTES),
                read(LimitRows.BATCH_BYTES),
                read(LimitRows.CONNECTIONS),
                read(LimitRows.CONNECTIONS_PER_IP),
                inflight == 0 ? Runtime.getRuntime().maxMemory() / 4 : inflight,
                read(LimitRows.INFLIGHT_REQUESTS),
                read(LimitRows.IDLE_TIMEOUT),
                read(LimitRows.REQUEST_TIMEOUT),
                read(LimitRows.AUTHENTICATION_TIMEOUT),
                producers == 0 ? Runtime.getRuntime().maxMemory() / 8 : producers,
                producersMax == 0 ? Integer.MAX_VALUE : producersMax,
                read(LimitRows.PRODUCER_AGE),
                replicas == 0 ? (int) (Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_REPLICA) : replicas);
    }

    private Endpoint endpoint(Setting<String> host, Setting<Integer> port) {
        return new Endpoint(read(host), read(port));
    }

    private static Endpoint withDefaults(Endpoint configured, Endpoint otherwise) {
        return new Endpoint(
                configured.host().isEmpty() ? otherwise.host() : configured.host(),
                configured.port() == 0 ? otherwise.port() : configured.port());
    }
}
