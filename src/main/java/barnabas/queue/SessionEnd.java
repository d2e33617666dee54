package barnabas.queue;

/** Who has ended a share session, which decides whether its locked records lose an attempt (rule Q19). */
public enum SessionEnd {
    /** The member has closed the session, or its connection has ended. One of its records may be the cause. */
    BY_MEMBER,
    /** The broker has closed the connection, so that the client asks another broker (rule C7). */
    BY_REFERRAL
}
