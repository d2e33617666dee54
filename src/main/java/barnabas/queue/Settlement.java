package barnabas.queue;

/** How a delivery or a record has ended (rule Q38). */
public enum Settlement {
    ACCEPTED,
    RELEASED,
    REJECTED,
    /** Its lock has expired, or its session has closed. */
    TIMED_OUT,
    /** It has used up its attempts. */
    EXHAUSTED,
    /** It is dead, has no dead letter, and is not kept as a failed record (rule Q40). */
    DROPPED,
    /** It was deleted from the log before it was finished. */
    EXPIRED
}
