package barnabas.gateway;

import barnabas.model.FeatureLevel;

/**
 * The features that decide what ApiVersions reports.
 *
 * @param level the cluster's {@link barnabas.model.FeatureLevel}
 * @param transactions the newest transaction protocol that producers may use: 2 is that of KIP-890, part 2
 * @param twoPhaseCommit whether producers may take part in two-phase commits (KIP-939)
 */
public record Features(int level, int transactions, boolean twoPhaseCommit) {
    /** Since this feature level, there are transactions. */
    public static final int TRANSACTIONS_SINCE = 2;

    static final int NEWEST_TRANSACTIONS = 2;

    public static final String SHARE_VERSION = "share.version";
    /** Share groups with dead letters (KIP-1191). */
    static final int NEWEST_SHARE_VERSION = 2;

    /** With the features of a level that are on by default. */
    public static Features of(int level) {
        return new Features(level, NEWEST_TRANSACTIONS, false);
    }

    /** Kafka's {@code transaction.version}. */
    int transactionVersion() {
        return level < TRANSACTIONS_SINCE ? 0 : transactions;
    }

    /** Kafka's {@code share.version}. */
    public int shareVersion() {
        return hasShareGroups() ? NEWEST_SHARE_VERSION : 0;
    }

    boolean hasShareGroups() {
        return level >= FeatureLevel.QUEUES;
    }
}
