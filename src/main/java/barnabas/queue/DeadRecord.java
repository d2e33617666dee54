package barnabas.queue;

/** A record that needs a dead letter or an event (rules Q30, Q40). */
public record DeadRecord(long offset, int deliveryCount, DeadCause cause) {}
