package barnabas.replication;

/**
 * The reason why this broker refuses a connection.
 *
 * @param warn whether it is logged as a warning
 */
record Refusal(String reason, boolean warn) {}
