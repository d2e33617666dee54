package barnabas.cli.common;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options of commands that connect to the cluster as Kafka clients. For each setting, the first of these counts: an
 * option of its own, such as {@code --bootstrap}; {@code -X}; the file of {@code --client-config}; the default.
 */
public final class ConnectionOptions {
    private static final String BOOTSTRAP = "--bootstrap";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = {"-b", BOOTSTRAP},
            paramLabel = "HOST:PORT",
            defaultValue = "${env:BARNABAS_BOOTSTRAP:-127.0.0.1:9092}",
            description = "The address of a broker, or several separated by commas. Default: the client's"
                    + " bootstrap.servers, else the environment's BARNABAS_BOOTSTRAP, else 127.0.0.1:9092")
    private String bootstrap = "";

    @Option(
            names = ManagementAddress.OVERRIDES,
            paramLabel = "KEY=VALUE",
            description = "A setting of the Kafka client, such as -X compression.type=lz4. May be repeated")
    private final Map<String, String> overrides = new LinkedHashMap<>();

    @Option(
            names = "--client-config",
            paramLabel = "FILE",
            defaultValue = "${env:BARNABAS_CLIENT_CONFIG}",
            description = "A file with settings of the Kafka client, such as client.properties from `barnabas certs`."
                    + " Options take precedence over it. Default: the environment's BARNABAS_CLIENT_CONFIG")
    private @Nullable Path clientConfig;

    @SuppressWarnings("UnusedVariable") // Main reads it from the parsed command line.
    @Option(names = "--debug", description = "On failure, print the stack trace too")
    private boolean debug;

    /** Read once, because the file, and those that it names, can be pipes. */
    private @Nullable Map<String, String> settings;

    /** The settings with which a broker was reached. */
    private @Nullable Map<String, String> checkedSettings;

    /** The bootstrap addresses, separated by commas. */
    public String bootstrap() {
        String servers = settings().getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "");
        return servers.isBlank() || command.commandLine().getParseResult().hasMatchedOption(BOOTSTRAP)
                ? bootstrap
                : BootstrapAddress.join(BootstrapAddress.parseSetting(servers));
    }

    /** Uses these addresses instead of 127.0.0.1:9092, if the user has named none. */
    public void defaultTo(String addresses) {
        if (!command.commandLine().getParseResult().hasMatchedOption(BOOTSTRAP)
                && System.getenv("BARNABAS_BOOTSTRAP") == null) {
            bootstrap = addresses;
        }
    }

    /**
     * Opens an admin client.
     *
     * @throws CommandFailure if no broker can be reached
     */
    public Admin admin() {
        return Admin.create(ClientConfigs.admin(bootstrap(), checkedSettings()));
    }

    /**
     * Opens the Akka Streams client.
     *
     * @throws CommandFailure if no broker can be reached
     */
    public Streams streams() {
        return streams(Map.of());
    }

    /**
     * Opens the Akka Streams client with further settings.
     *
     * @param ofOptions the settings that the user has chosen with options of the command
     * @throws CommandFailure if no broker can be reached
     */
    public Streams streams(Map<String, String> ofOptions) {
        Map<String, String> all = new HashMap<>(checkedSettings());
        all.putAll(ofOptions);
        return Streams.open(bootstrap(), all);
    }

    /**
     * Opens a consumer that belongs to no group, unless the command names one.
     *
     * @throws CommandFailure if no broker can be reached
     */
    public KafkaConsumer<byte[], byte[]> consumer(Map<String, String> ofCommand) {
        Map<String, Object> all = new HashMap<>(ClientConfigs.consumer(bootstrap(), checkedSettings()));
        all.remove(ConsumerConfig.GROUP_ID_CONFIG);
        all.putAll(ofCommand);
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /**
     * Opens a producer of kafka-clients.
     *
     * @param defaults the command's settings, where the user has chosen none
     * @throws CommandFailure if no broker can be reached
     */
    public KafkaProducer<byte[], byte[]> producer(Map<String, String> defaults) {
        return producer(defaults, Map.of());
    }

    /** The same with settings that the user cannot change. */
    public KafkaProducer<byte[], byte[]> producer(Map<String, String> defaults, Map<String, String> required) {
        Map<String, String> all = new HashMap<>(defaults);
        all.putAll(checkedSettings());
        all.putAll(required);
        return new KafkaProducer<>(
                new HashMap<>(ClientConfigs.producer(bootstrap(), all)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** The brokers with their advertised addresses, also if none of these can be reached. Empty without an answer. */
    public List<Node> advertisedBrokers() {
        var config = new AdminClientConfig(ClientConfigs.admin(bootstrap(), checkedSettings()));
        return BootstrapAddress.parse(bootstrap()).stream()
                .map(address -> AdvertisedBrokers.at(address, config))
                .filter(brokers -> !brokers.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** For a connection to another server, with the client's certificate and the CA certificates of a file. */
    public SSLContext tls(@Nullable Path ca) {
        return Trust.of(settings(), ca);
    }

    Map<String, String> settings() {
        if (settings == null) {
            settings = ClientSettings.of(ClientSettings.read(clientConfig), overrides);
        }
        return settings;
    }

    /** Finds the mistakes that clients would report late, or without their cause. */
    private Map<String, String> checkedSettings() {
        if (checkedSettings == null) {
            new ProtocolCheck(BootstrapAddress.requireReachable(BootstrapAddress.parse(bootstrap())), settings())
                    .require();
            checkedSettings = TokenCheck.require(settings());
        }
        return checkedSettings;
    }
}
