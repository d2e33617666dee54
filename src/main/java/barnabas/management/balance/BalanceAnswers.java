package barnabas.management.balance;

import barnabas.management.balance.BalanceViews.Stuck;
import barnabas.model.PartitionId;

/** What all readers of {@code /api/balance} need. */
public final class BalanceAnswers {
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private BalanceAnswers() {}

    /** Whether this status means that the broker's version, or the cluster's feature level, has no balancing. */
    public static boolean isUnsupported(int status) {
        return status == NOT_FOUND || status == CONFLICT;
    }

    public static String name(String topic, int partition) {
        return topic.equals(PartitionId.METADATA.topic()) ? "(metadata vote)" : topic + "-" + partition;
    }

    /** The name of the partition; empty if only brokers are concerned. */
    public static String name(Stuck stuck) {
        return stuck.topic() == null || stuck.partition() == null ? "" : name(stuck.topic(), stuck.partition());
    }
}
