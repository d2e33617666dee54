package barnabas.metadata;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Why the balancer moves a replica or a leadership, in the order in which it plans (rule W5). */
public enum MoveReason {
    BROKER_GONE,
    DRAINING,
    REPLICATION_FACTOR,
    PLACEMENT,
    RACK,
    DISK_FULL,
    LEADER_RACK,
    REPLICA_COUNT,
    DISK_USE,
    BYTES_IN,
    LEADER_BYTES_OUT,
    LEADER_COUNT;

    /** The name in the metadata log, in responses and in metrics, such as {@code broker-gone}. It never changes. */
    @JsonValue
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<MoveReason> of(String label) {
        return Arrays.stream(values())
                .filter(reason -> reason.label().equals(label))
                .findFirst();
    }

    /** Whether such a move evens out a load, rather than repairing something. */
    public boolean evensOut() {
        return compareTo(REPLICA_COUNT) >= 0;
    }

    /** Whether such a move restores the copies of a partition, or their places. It may fill a disk to the limit. */
    public boolean restoresSafety() {
        return compareTo(RACK) <= 0;
    }

    /** Whether such a move empties a broker. It needs only a majority, and may weaken the racks (rule W4). */
    public boolean emptiesBroker() {
        return this == BROKER_GONE || this == DRAINING;
    }

    /** Whether such a move may change a partition that an operator has placed (rule W3). */
    public boolean overridesOperator() {
        return emptiesBroker() || this == REPLICATION_FACTOR || this == LEADER_RACK;
    }
}
