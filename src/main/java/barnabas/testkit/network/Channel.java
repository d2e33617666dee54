package barnabas.testkit.network;

/** The kinds of connections to a broker. Each has its own port. */
public enum Channel {
    /** From clients. */
    KAFKA,
    /** From Akka on other brokers. */
    CLUSTER,
    /** From replicas on other brokers. */
    LINK
}
