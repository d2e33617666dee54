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
    /** It was rejected or exhausted, and has no dead letter (rule Q40). */
    DROPPED,
    /** It was deleted from the log before it was finished. */
    EXPIRED
}
