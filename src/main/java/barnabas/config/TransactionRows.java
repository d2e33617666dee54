package barnabas.config;

import static barnabas.config.Limits.atLeast;
import static barnabas.config.Limits.between;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.SHORT;

import java.time.Duration;
import java.util.List;

/** The settings of transactions. */
public final class TransactionRows {
    private static final Section ROWS = new Section();

    public static final Setting<Integer> PARTITIONS = ROWS.integer("transactions.partitions", 50)
            .limits(atLeast(1))
            .kafka("transaction.state.log.num.partitions")
            .doc("The number of partitions of __transaction_state.");

    public static final Setting<Integer> REPLICATION_FACTOR = ROWS.integer("transactions.replication-factor", 3)
            .limits(between(1, (int) Short.MAX_VALUE))
            .kafka("transaction.state.log.replication.factor", SHORT)
            .doc("The number of replicas of the partitions of __transaction_state.");

    public static final Setting<Integer> VERSION = ROWS.integer("transactions.version", 2)
            .limits(between(1, 2))
            .doc("The newest transaction protocol that producers may use.");

    public static final Setting<Boolean> TWO_PHASE_COMMIT = ROWS.bool("transactions.two-phase-commit", false)
            .kafka("transaction.two.phase.commit.enable")
            .doc("Whether producers may take part in two-phase commits (KIP-939).");

    public static final Setting<Duration> TIMEOUT_MAX = ROWS.time("transactions.timeout-max", Duration.ofMinutes(15))
            .limits(between(Duration.ofMillis(1), KafkaUnit.of("ms").maxIntDuration()))
            .kafka("transaction.max.timeout.ms", INT)
            .doc("The longest `transaction.timeout.ms` that a producer may request.");

    public static final Setting<Duration> ID_EXPIRY = ROWS.time("transactions.id-expiry", Duration.ofDays(7))
            .limits(between(Duration.ofMillis(1), KafkaUnit.of("ms").maxIntDuration()))
            .kafka("transactional.id.expiration.ms", INT)
            .doc("A transactional id is forgotten after this time without a transaction.");

    public static final Setting<Duration> END_WAIT_MAX = ROWS.time("transactions.wait-max", Duration.ofSeconds(5))
            .doc("How long a request waits for the end of the producer's previous transaction.");

    public static final Setting<Integer> IDS_MAX = ROWS.integer("transactions.ids-per-partition", 100_000)
            .limits(atLeast(1))
            .doc("Transactional ids that one partition of __transaction_state holds.");

    public static final Setting<Boolean> REPAIR_ENABLED = ROWS.bool("transactions.repair", true)
            .doc(
                    "Whether brokers abort hanging transactions, which no coordinator knows. Otherwise they only report them.");

    public static final Setting<Duration> REPAIR_INTERVAL = ROWS.time(
                    "transactions.repair-interval", Duration.ofMinutes(5))
            .limits(atLeast(Duration.ofSeconds(1)))
            .doc("How often brokers look for hanging transactions.");

    private TransactionRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
