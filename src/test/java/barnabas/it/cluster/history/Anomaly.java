package barnabas.it.cluster.history;

/** The anomalies that no client may ever see. */
public enum Anomaly {
    /** Acks and readers report two values for one offset. */
    INCONSISTENT_OFFSET,
    /** One value has two offsets. */
    DUPLICATE,
    /** A value was read although its write was refused, or its transaction aborted. */
    ABORTED_READ,
    /** A value was read that no writer has sent, or its bytes have changed. */
    PHANTOM,
    /** At the end, an acknowledged or previously read value is missing, but later values exist. */
    LOST_WRITE,
    /** At the end, an acknowledged or previously read value is missing, with all later ones. */
    UNSEEN,
    /** A reader skipped an offset that has a value. */
    POLL_SKIP,
    /** A reader got an offset twice, or a smaller one than before. */
    NONMONOTONIC_POLL,
    /** Two acknowledged values of a writer are in the wrong order. */
    NONMONOTONIC_SEND,
    /** The reported end of a partition is below an offset that was acknowledged or read before the request. */
    STALE_END,
    /** A reader's next offset was reported as out of range or as truncated, although nobody had deleted it. */
    OUT_OF_RANGE,
    /** At the end, a value is in the log although its deletion was acknowledged. */
    UNDELETED,
    /** A leader epoch is lower than the one at a lower offset, or one offset has two epochs. */
    EPOCH_BACKWARDS,
    /** More offsets without a value than elections. Each election may use one offset. */
    WIDE_GAP,
    /** A value was read before its transaction was to be committed. */
    PRECOMMITTED_READ,
    /** The last stable offset is below a value that was read with {@code read_committed} before the request. */
    REOPENED_TRANSACTION,
    /** At the end, a transaction with an unknown outcome has some of its values, but not all. */
    TORN_TRANSACTION,
    /** Transactions have read from each other, in a cycle (Adya's G1c). */
    READ_CYCLE,
    /** An input has not exactly one output although its offset is committed, or it has one without that. */
    DIRTY_OFFSET_COMMIT,
    /** A share group got a record again after its acceptance or rejection was confirmed. */
    DELIVERED_AFTER_END,
    /** A share group has finished a record that was neither accepted, nor rejected, nor out of attempts. */
    LOST_JOB,
    /** A record was rejected or out of attempts, but has no dead letter or, if its group writes none, no event. */
    LOST_DEAD_LETTER,
    /** A consumer held a record on its last delivery together with another one of the same broker. */
    LAST_DELIVERY_NOT_ALONE,
    /** A record has a dead letter although it was accepted, or was not rejected and had attempts left. */
    WRONG_DEAD_LETTER,
    /** With order per key, a record was delivered before an earlier one of its key had ended. */
    KEY_OVERTAKEN,
    /** A delayed record was delivered before its time. */
    EARLY_DELIVERY
}
