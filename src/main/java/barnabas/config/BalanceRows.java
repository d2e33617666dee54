package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.oneOf;

import barnabas.config.Setting.Change;
import java.util.List;

/** The settings of the balancer. */
public final class BalanceRows {
    private static final Section ROWS = new Section();

    // The configuration file does not have the settings below.

    public static final Setting<String> MODE = ROWS.onlyKafka(ValueType.TEXT, "off")
            .limits(oneOf("off", "repair", "on"))
            .toolsName("barnabas.balance.mode")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("What the balancer does without being asked: nothing, repairs, or also evening out.");

    public static final Setting<List<String>> DRAINING = brokers("barnabas.balance.draining")
            .doc("Brokers that get nothing new, and whose leaderships, replicas and votes move away.");

    public static final Setting<List<String>> NO_LEADERS =
            brokers("barnabas.balance.no-leaders").doc("Brokers whose leaderships move away.");

    public static final Setting<Long> BYTES_PER_SECOND = ROWS.onlyKafka(ValueType.LONG, 50L << 20)
            .limits(atLeast(1L))
            .toolsName("barnabas.balance.bytes-per-second")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("How fast a broker sends the replicas that the balancer moves, beyond what producers write to them.");

    public static final Setting<Integer> REPLICATION_FACTOR = ROWS.onlyKafka(ValueType.INTEGER, 0)
            .limits(atLeast(0))
            .topic("barnabas.replication.factor")
            .doc("The balancer adds replicas until each partition has this many. It never removes one.");

    public static final Setting<List<String>> LEADER_RACKS = ROWS.onlyKafka(ValueType.LIST, List.of())
            .topic("barnabas.leader.racks")
            .doc("The racks in which the partitions' leaders are to be, by preference.");

    private BalanceRows() {}

    private static SettingBuilder<List<String>> brokers(String name) {
        return ROWS.onlyKafka(ValueType.LIST, List.of()).toolsName(name).changeable(Change.SINCE_LEVEL_2);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
