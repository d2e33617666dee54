package barnabas.events;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of events. In files and over HTTP, their names are in lower case with hyphens, such as
 * {@code leader-elected}.
 */
public enum EventKind {
    /** This broker serves clients. */
    BROKER_STARTED,
    /** This broker received the signal to stop, or was removed from its cluster. */
    BROKER_STOPPING,
    /** Another broker has joined the cluster. */
    BROKER_JOINED,
    /** Another broker cannot be reached. */
    BROKER_DOUBTED,
    /** Another broker can be reached again. */
    BROKER_BACK,
    /** Another broker leaves the cluster, or was removed from it. */
    BROKER_LEFT,
    /** This broker's clock may be wrong, so the broker deletes nothing by age. */
    CLOCK_DOUBTED,
    /** The clock is trusted again. The duration is how long it was in doubt. */
    CLOCK_TRUSTED,

    /**
     * This replica has become the leader. The duration is how long the partition had no leader, as far as this replica
     * noticed.
     */
    LEADER_ELECTED,
    /** This replica follows another leader than before. */
    LEADER_CHANGED,
    /** This replica is no longer the leader. The duration is how long it was. */
    LEADER_RESIGNED,
    /** This replica has lost an election, for the first time since there was a leader. */
    ELECTION_LOST,
    /** The chosen replica did not take over the leadership. */
    TRANSFER_FAILED,
    /** The partition has other voters than before. */
    VOTERS_CHANGED,
    /** The partition has other in-sync replicas than before. */
    IN_SYNC_CHANGED,
    /** This replica's log cannot be used for now. */
    REPLICA_OFFLINE,
    /** This replica's log can be used again. The duration is how long it was offline. */
    REPLICA_ONLINE,
    /** This replica has truncated uncommitted records that differed from the leader's log. */
    LOG_CUT,
    /** This replica discards its log and copies the leader's. */
    LOG_REPLACED,
    /** Acknowledged records may be lost (rule M5). */
    DATA_AT_RISK,
    /** A part of this replica's log cannot be read (rule L8). */
    LOG_DAMAGED,
    /** The leader's log contradicts committed records of this replica (rule A1). */
    LOG_CONTRADICTED,
    /** The ends of logs were written back from the flush log (rule B6). The duration is how long that took. */
    FLUSH_LOG_REPLAYED,
    /** Replicas on this broker may have lost acknowledged records (rules B6, B8). */
    FLUSH_LOG_DAMAGED,
    /** The flush log cannot be written (rule B9), or the replay of a partition has failed (rule B6). */
    FLUSH_LOG_FAILED(true),

    /** This broker cannot read or write the store of tiered topics (rule U23). */
    STORE_UNAVAILABLE,
    /** The store works again. The duration is how long it did not. */
    STORE_AVAILABLE,
    /** Another broker does not see this broker's store, so no local segment is deleted (rule U24). */
    STORE_NOT_SHARED(true),
    /** The store lacks a part of a log, or has something else in its place (rule U12). */
    REMOTE_DAMAGED(true),

    TOPIC_CREATED,
    TOPIC_DELETED,
    PARTITIONS_ADDED,
    CONFIG_CHANGED,
    /** A user has deleted the records of a partition below an offset. */
    RECORDS_DELETED,
    /** The replicas of a partition begin to move to other brokers, or have arrived there. */
    REPLICAS_MOVED,
    /** The balancer (rule W13) or a user has moved the leadership of a partition. */
    LEADER_MOVED,
    /** A user has kept a partition where it is, or has let the balancer move it again (rule W3). */
    PLACEMENT_CHANGED,
    /** The balancer is going to even out loads, after {@code balance.settle} at the earliest (rule W7). */
    BALANCE_PLANNED,
    METADATA_VOTERS_CHANGED,
    BROKER_REGISTERED,
    /** The cluster has forgotten a broker (rule W10). */
    BROKER_REMOVED,
    /** Brokers may use the features of a newer version, and older versions can no longer join. */
    FEATURE_LEVEL_RAISED,
    /** A user was created or deleted, or has another password. */
    USER_CHANGED,
    ACL_CHANGED,
    /** A user has registered or deleted a schema, or changed settings of the schema registry (rule R19). */
    SCHEMAS_CHANGED,

    MIRROR_CREATED,
    /** Partitions of a mirror that this broker leads have begun to wait, for example for the source (rule Y12). */
    MIRROR_WAITING,
    /** A mirror does not copy a partition any more (rule Y12). */
    MIRROR_STOPPED,
    /** The source has deleted records before a mirror had copied them (rule Y11). */
    MIRROR_RECORDS_MISSED,
    /** The source's log start has moved, so a copy deletes the same records (rule Y10). */
    MIRROR_RECORDS_DELETED(true),
    /** A whole mirror was promoted, and had not copied a topic that it selects (rule Y25). */
    MIRROR_TOPIC_MISSED,
    /** A mirrored topic lacks a setting of its source, because that value is not valid here (rule Y14). */
    MIRROR_SETTING_REFUSED,
    /** A mirrored topic becomes an ordinary one (rule Y17). */
    MIRROR_PROMOTED,
    MIRROR_DELETED,
    /**
     * A consumer group has other members or assignments. The duration is the time from the first cause until all
     * members had their assignments.
     */
    REBALANCE,
    GROUP_DELETED,
    /** A client that is no member of the group has set where the group continues. */
    OFFSETS_RESET,
    /** A user has deleted offsets of a group in one topic. */
    OFFSETS_DELETED,
    /** A user has sent dead letters or failed records back to their share group (rule Q31). */
    DEAD_LETTERS_REDELIVERED,
    /** A user has discarded failed records of a share group (rule Q42). */
    FAILED_RECORDS_DISCARDED,

    /** A transaction was aborted because its producer did not end it in time. The duration is its age. */
    TRANSACTION_TIMED_OUT(true),
    /**
     * A transaction keeps back consumers, and no coordinator knows it (rule X43). The duration is how long this broker
     * has noticed that.
     */
    TRANSACTION_HANGING,
    /** A hanging transaction was aborted. The duration is that of {@link #TRANSACTION_HANGING}. */
    TRANSACTION_REPAIRED,
    /** A producer lost its transactional id to another one. */
    PRODUCER_FENCED(true),

    /** Records were deleted from the log before a share group had finished them (rule Q20). */
    SHARE_RECORDS_EXPIRED(true),
    /** A share partition takes in no more records, because it has too many open or delayed ones (rules Q32, Q33). */
    SHARE_PARTITION_FULL(true),
    /** The dead letters of a share partition cannot be written (rule Q30). */
    DEAD_LETTERS_BLOCKED(true),
    /** Dead records were finished without dead letters. Their leader gathers them, so each is counted (rule Q40). */
    SHARE_RECORDS_DROPPED,
    /** Records are out of attempts and have no dead letters. Their queue keeps them (rule Q40). */
    SHARE_RECORDS_FAILED,
    /** The delay in a record's header is unreadable, implausible, or beyond the retention (rule Q25). */
    SHARE_DELAY_SUSPECT(true),
    /** A dead letter lacks the copy that its group has asked for (rule Q29). */
    DEAD_LETTER_COPY_OMITTED(true),
    /** A new replica copies the log no faster than its throttle allows (KIP-73). */
    THROTTLED(true),
    /** A request of a client was refused. */
    REQUEST_REFUSED(true),
    /** A client lacked a permission. */
    ACCESS_DENIED(true),
    /** A client or broker had a wrong password, or no valid certificate. See {@link FailedLogin}. */
    LOGIN_FAILED(true),
    /** A client's connection was refused or closed. */
    CONNECTION_REFUSED(true),

    /** More events happened than could be written. */
    EVENTS_LOST;

    private final boolean gathered;
    private final String label;

    EventKind() {
        this(false);
    }

    EventKind(boolean gathered) {
        this.gathered = gathered;
        this.label = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The name outside of the code, such as {@code leader-elected}. */
    public String label() {
        return label;
    }

    /**
     * Whether clients or a failing disk can cause any number of such events. If so, repetitions are counted instead of
     * kept.
     */
    boolean isSummarized() {
        return gathered;
    }

    /** The kind with this {@link #label}. */
    public static Optional<EventKind> of(String label) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
    }
}
