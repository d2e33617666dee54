package barnabas.queue;

/** Why a record is dead. The order of the constants is stored. */
public enum DeadCause {
    REJECTED,
    OUT_OF_ATTEMPTS
}
