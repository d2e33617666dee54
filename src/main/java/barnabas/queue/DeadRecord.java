package barnabas.queue;

/** A record that needs a dead letter (rule Q30). */
public record DeadRecord(long offset, int deliveryCount, DeadCause cause) {}
