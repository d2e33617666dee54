package barnabas.balance;

/** A registered broker, as the balancer sees it. */
public enum BrokerStatus {
    /** It is within reach, and a member of the Akka cluster that is up. */
    UP,
    /** It is within reach, but still joins the Akka cluster, leaves it, or flaps (rule W8). */
    NOT_UP,
    UNREACHABLE,
    /** It has been out of reach for so long that it is replaced (rule W8). */
    GONE;

    boolean isReachable() {
        return this == UP || this == NOT_UP;
    }
}
