package barnabas.model;

import java.util.Optional;

/**
 * A feature level decides which formats brokers may use for the messages between them and for their files, like Kafka's
 * {@code metadata.version}. Every broker announces {@link #NEWEST}, the newest level that it supports. The cluster's
 * metadata contain the level in use, which only an operator can raise. {@code docs/internals/feature-levels.md} lists
 * what each level brings, and how to add to it.
 */
public final class FeatureLevel {
    /** The name of the feature in Kafka's protocol: {@code kafka-features upgrade --feature barnabas.level=4}. */
    public static final String NAME = "barnabas.level";

    /** What the first release reads and writes. */
    public static final int FIRST = 1;

    /** From this level on, brokers use the flush log, which older versions would ignore after a crash (rule B12). */
    public static final int FLUSH_LOG = 3;

    /** From this level on, there are share groups (rule Q1). */
    public static final int QUEUES = 3;

    /** From this level on, the cluster balances itself (rule W1). */
    public static final int BALANCING = 3;

    /** From this level on, brokers fence a process whose member is down, and tell it so (rule F9). */
    public static final int FENCES = 3;

    /** From this level on, share groups store how many partitions their topics had at first (rule Q41). */
    public static final int SHARE_PARTITION_COUNTS = 4;

    /** From this level on, leaders report to coordinators what the records of a share group wait for (rule Q37). */
    public static final int SHARE_WAITS = 4;

    /** From this level on, a partition remembers an operator's placement that the balancer has changed (rule W3). */
    public static final int PLACEMENTS = 4;

    /** From this level on, brokers report how far they have copied the replicas that move to them (rule W15). */
    public static final int COPY_PROGRESS = 4;

    /** From this level on, the balancer's disk limit can be changed while the cluster runs (rule W4). */
    public static final int DYNAMIC_DISK_LIMIT = 4;

    /** From this level on, brokers use the write cache, so each crash needs the replay of the flush log (rule V7). */
    public static final int WRITE_CACHE = 4;

    /** From this level on, topics can be tiered, and logs have two starts (rule U5). */
    public static final int TIERING = 4;

    /** From this level on, objects in the store have generations, so that switching off deletes them all (rule U34). */
    public static final int STORE_GENERATIONS = 5;

    /** Rising to this level shortens the segments of {@code __transaction_state}, so that coordinators load less. */
    public static final int SHORT_TRANSACTION_SEGMENTS = 5;

    /** From this level on, requests between brokers and events say which user has asked for a change. */
    public static final int REQUESTERS = 5;

    /** From this level on, coordinators list their groups with lags, and leaders delete records for the management port. */
    public static final int LAG_LISTS_AND_EMPTYING = 5;

    /** From this level on, the cluster has a schema registry (rule R1). */
    public static final int SCHEMAS = 5;

    /** From this level on, there are mirrors (rule Y1). */
    public static final int MIRRORS = 5;

    /** From this level on, new ACLs can name ranges of addresses, which older brokers would ignore. */
    public static final int HOST_RANGES = 6;

    /** From this level on, all brokers enforce the limits for decompressed records and for single addresses. */
    public static final int FURTHER_LIMITS = 6;

    /** Rising to this level makes the topics of groups and transactions compacted again, if somebody has changed that. */
    public static final int COMPACTED_STATE = 6;

    /** From this level on, a queue keeps its failed records (rule Q40), which an older leader would forget. */
    public static final int FAILED_RECORDS = 6;

    /** From this level on, the metadata record that a topic got fewer replicas than the default (rule W11). */
    public static final int GROWING_TOPICS = 6;

    /** From this level on, a copy continues when its source has deleted the end of an open transaction (rule Y11). */
    public static final int PURGED_TRANSACTIONS = 6;

    /** From this level on, the metadata have the account of each mirror, and what it has copied of groups (rules Y25, Y26). */
    public static final int MIRROR_ACCOUNTS = 6;

    /** From this level on, the registry records which schemas were imported (rule R23). */
    public static final int IMPORTED_SCHEMAS = 6;

    /** The highest level that this version supports. */
    public static final int NEWEST = 6;

    private FeatureLevel() {}

    /** Why this version cannot join a cluster with this level; empty if it can. */
    public static Optional<String> whyUnsupported(int level) {
        return level <= NEWEST
                ? Optional.empty()
                : Optional.of(
                        "feature level " + level + " is in use there, but this version only supports levels up to "
                                + NEWEST + ": install a newer version");
    }
}
