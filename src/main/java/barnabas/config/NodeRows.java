package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.oneOf;
import static org.apache.kafka.common.config.ConfigDef.Type.LIST;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;

/** The settings of a broker itself: who it is, its addresses, its cluster and its management port. */
public final class NodeRows {
    private static final Section ROWS = new Section();

    public static final String LEADER_SELECTOR = "org.apache.kafka.common.replica.LeaderSelector";
    public static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    public static final Setting<Integer> BROKER_ID = ROWS.integer("broker-id", 1)
            .limits(atLeast(0))
            .variable("BARNABAS_BROKER_ID")
            .kafka("broker.id")
            .kafka("node.id")
            .kafkaDefault("-1")
            .doc("The id of this broker.");

    public static final Setting<String> DATA_DIR = ROWS.text("data-dir", "./barnabas-data")
            .variable("BARNABAS_DATA_DIR")
            .kafka("log.dirs", LIST)
            .alias("log.dir")
            .kafkaDefault(null)
            .doc("The data directory of this broker.");

    public static final Setting<String> RACK = ROWS.text("rack", "")
            .variable("BARNABAS_RACK")
            .kafka("broker.rack")
            .kafkaDefault(null)
            .doc("The rack of this broker. Replicas are spread over racks.");

    public static final Setting<String> REPLICA_SELECTOR = ROWS.text("replica-selector-class", "")
            .limits(oneOf("", LEADER_SELECTOR, RACK_AWARE_SELECTOR))
            .kafka("replica.selector.class")
            .kafkaDefault(null)
            .doc("The rule that chooses the replica that a consumer reads from (KIP-392).");

    public static final Setting<Integer> THREADS =
            ROWS.integer("threads", 0).limits(atLeast(0)).doc("Threads for actors, sockets and the journal.");

    public static final Setting<Long> EVENTS_BYTES = ROWS.bytes("events.bytes", 16 << 20)
            .limits(Limits.bytes(1 << 20))
            .doc("Space for the record of elections, rebalances and refusals that `barnabas why` and `barnabas events`"
                    + " show.");

    public static final Setting<String> KAFKA_HOST = ROWS.host("kafka.host", "127.0.0.1")
            .variable("BARNABAS_KAFKA_HOST")
            .doc("Where the broker listens for Kafka clients.");

    public static final Setting<Integer> KAFKA_PORT =
            ROWS.port("kafka.port", 9092).variable("BARNABAS_KAFKA_PORT").doc("The port for Kafka clients.");

    public static final Setting<String> KAFKA_ADVERTISED_HOST = ROWS.host("kafka.advertised-host", "")
            .variable("BARNABAS_KAFKA_ADVERTISED_HOST")
            .doc("The address that clients are told to connect to, if it differs from `kafka.host`.");

    public static final Setting<Integer> KAFKA_ADVERTISED_PORT = ROWS.port("kafka.advertised-port", 0)
            .variable("BARNABAS_KAFKA_ADVERTISED_PORT")
            .doc("The same for the port.");

    public static final Setting<Config> KAFKA_LISTENERS = ROWS.setting(
                    "kafka.listeners", ValueType.SECTION, ConfigFactory.empty())
            .doc("More listeners");

    public static final Setting<Boolean> KAFKA_REBOOTSTRAP_PRODUCERS = ROWS.bool("kafka.rebootstrap-producers", false)
            .doc("Whether Java's producers are told to connect to their bootstrap addresses again when a broker has"
                    + " fallen silent.");

    static {
        ROWS.onlyKafka(ValueType.LIST, List.of())
                .toolsName("listeners")
                .kafkaDefault(null)
                .doc("The address on which this broker listens for Kafka clients.");
        ROWS.onlyKafka(ValueType.LIST, List.of())
                .toolsName("advertised.listeners")
                .kafkaDefault(null)
                .doc("The address at which Kafka clients reach this broker.");
    }

    public static final Setting<String> CLUSTER_HOST = ROWS.host("cluster.host", "127.0.0.1")
            .variable("BARNABAS_CLUSTER_HOST")
            .doc("The address at which other brokers reach this one.");

    public static final Setting<Integer> CLUSTER_PORT =
            ROWS.port("cluster.port", 25_520).variable("BARNABAS_CLUSTER_PORT").doc("The port for other brokers.");

    public static final Setting<String> CLUSTER_BIND_HOST = ROWS.host("cluster.bind-host", "")
            .variable("BARNABAS_CLUSTER_BIND_HOST")
            .doc("Where the broker listens for other brokers, if that differs from `cluster.host`.");

    public static final Setting<Integer> CLUSTER_BIND_PORT = ROWS.port("cluster.bind-port", 0)
            .variable("BARNABAS_CLUSTER_BIND_PORT")
            .doc("The same for the port.");

    public static final Setting<List<String>> CLUSTER_SEEDS = ROWS.setting(
                    "cluster.seeds", ValueType.LIST, List.of("127.0.0.1:8558"))
            .doc("Management addresses of the brokers that form the cluster, the same on all of them.");

    public static final Setting<List<Integer>> CLUSTER_VOTERS = ROWS.setting(
                    "cluster.voters", ValueType.INTEGERS, List.of(1))
            .doc("Numbers of the brokers that vote on the metadata when the cluster is formed.");

    public static final Setting<Long> METADATA_SNAPSHOT_BYTES = ROWS.bytes("cluster.metadata-snapshot-bytes", 4 << 20)
            .limits(Limits.bytes(1024))
            .doc(
                    "The controller writes a snapshot of the metadata when at least so much has been written since the last"
                            + " one, and at least as much as the last one's own size.");

    public static final Setting<Integer> REPLICATION_PORT = ROWS.port("replication.port", 25_521)
            .variable("BARNABAS_REPLICATION_PORT")
            .doc("The port for replication.");

    public static final Setting<String> REPLICATION_BIND_HOST = ROWS.host("replication.bind-host", "")
            .doc("Where the broker listens for replication, if that differs from `cluster.host`.");

    public static final Setting<Integer> REPLICATION_BIND_PORT =
            ROWS.port("replication.bind-port", 0).doc("The same for the port.");

    private NodeRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
