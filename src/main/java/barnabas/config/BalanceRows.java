package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.oneOf;

import barnabas.config.Setting.Change;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef.Validator;

/** The settings of the balancer. */
public final class BalanceRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> INITIAL_MODE = ROWS.setting("balance.initial-mode", ValueType.WORD, "on")
            .limits(oneOf("off", "repair", "on"))
            .doc("The `barnabas.balance.mode` of a new cluster.");

    public static final Setting<Duration> INTERVAL = ROWS.time("balance.interval", Duration.ofSeconds(30))
            .limits(Limits.between(Duration.ofMillis(100), Duration.ofHours(1)))
            .doc("How often the balancer asks the brokers for their sizes and rates.");

    public static final Setting<Duration> SETTLE = ROWS.time("balance.settle", Duration.ofMinutes(2))
            .limits(Limits.between(Duration.ZERO, Duration.ofDays(365)))
            .doc("How long the brokers and the controller must be unchanged before loads are evened out.");

    public static final Setting<Duration> REPLACE_AFTER = ROWS.time("balance.replace-after", Duration.ofMinutes(15))
            .limits(Limits.between(Duration.ofSeconds(1), Duration.ofDays(365)))
            .doc("How long a broker is out of reach before its replicas and its vote go to others.");

    public static final Setting<Double> DISK_LIMIT = ROWS.setting("balance.disk-limit", ValueType.FRACTION, 0.85)
            .limits(Limits.between(0.1, 1.0))
            .toolsName("barnabas.balance.disk-limit")
            .changeable(Change.SINCE_LEVEL_2)
            .doc("The share of a disk above which replicas move away.");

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
        return ROWS.onlyKafka(ValueType.LIST, List.of())
                .kafkaLimits(new BrokerNumbers())
                .toolsName(name)
                .changeable(Change.SINCE_LEVEL_2);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }

    /** Each broker has one spelling, so that removing it from a list leaves no other behind. */
    private static final class BrokerNumbers implements Validator {
        private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,9}");

        @Override
        public void ensureValid(String name, Object value) {
            for (Object element : (List<?>) value) {
                String text = element.toString();
                if (!NUMBER.matcher(text).matches() || Long.parseLong(text) > Integer.MAX_VALUE) {
                    throw new org.apache.kafka.common.config.ConfigException(
                            name, value, "use the ids of brokers, such as " + this);
                }
            }
        }

        @Override
        public String toString() {
            return "4,5";
        }
    }
}
