package barnabas.balance;

import barnabas.metadata.MoveReason;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The loads that are evened out, in their order, each with its band (rule W5). */
enum Measure {
    REPLICA_COUNT(MoveReason.REPLICA_COUNT),
    DISK_USE(MoveReason.DISK_USE),
    BYTES_IN(MoveReason.BYTES_IN),
    LEADER_BYTES_OUT(MoveReason.LEADER_BYTES_OUT),
    LEADER_COUNT(MoveReason.LEADER_COUNT);

    private static final double RATE_BAND_MIN = 5 << 20;

    final MoveReason reason;

    Measure(MoveReason reason) {
        this.reason = reason;
    }

    /** Whether this load follows the leaderships, not the replicas. */
    boolean isOfLeaders() {
        return this == LEADER_BYTES_OUT || this == LEADER_COUNT;
    }

    double of(BrokerLoad broker) {
        return switch (this) {
            case REPLICA_COUNT -> broker.after.replicas;
            case DISK_USE -> (double) broker.after.usedBytes / broker.diskBytes;
            case BYTES_IN -> broker.after.trustedBytesIn;
            case LEADER_BYTES_OUT -> broker.after.trustedBytesOut;
            case LEADER_COUNT -> broker.after.leaders;
        };
    }

    /** What a partition adds to the load of a broker. */
    double of(PartitionLoad partition, BrokerLoad broker) {
        return switch (this) {
            case REPLICA_COUNT, LEADER_COUNT -> 1;
            case DISK_USE -> (double) partition.usage.bytes() / broker.diskBytes;
            case BYTES_IN -> partition.usage.trustedBytesIn();
            case LEADER_BYTES_OUT -> partition.usage.trustedBytesOut();
        };
    }

    /** No move changes the mean. For that, disks count by their sizes. */
    double mean(List<BrokerLoad> brokers) {
        ToDoubleFunction<BrokerLoad> weight = broker -> this == DISK_USE ? broker.diskBytes : 1;
        return brokers.stream()
                        .mapToDouble(broker -> of(broker) * weight.applyAsDouble(broker))
                        .sum()
                / brokers.stream().mapToDouble(weight).sum();
    }

    /** How far two brokers may differ. */
    double band(double mean) {
        return switch (this) {
            case REPLICA_COUNT, LEADER_COUNT -> Math.max(1, mean / 10);
            case DISK_USE -> 0.1;
            case BYTES_IN, LEADER_BYTES_OUT -> Math.max(RATE_BAND_MIN, mean / 5);
        };
    }

    String describe(BrokerLoad broker) {
        double load = of(broker);
        return "broker " + broker.id + " has "
                + switch (this) {
                    case REPLICA_COUNT, LEADER_COUNT -> Long.toString(Math.round(load));
                    case DISK_USE -> Amounts.percent(load);
                    case BYTES_IN, LEADER_BYTES_OUT -> Amounts.rate(load);
                };
    }
}
