package barnabas.queue;

/** Why a record is dead. */
public enum DeadCause {
    REJECTED,
    OUT_OF_ATTEMPTS
}
