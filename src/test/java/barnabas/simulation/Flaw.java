package barnabas.simulation;

/** Each constant makes the driver break one rule. The simulation must detect it. */
enum Flaw {
    NONE,
    /** A5: a repeated batch is acknowledged at once, although the original is not committed. */
    ACKS_RESENT_AT_ONCE,
    /** T2: the lease begins when an echo arrives, not when its ping was sent. */
    LEASE_FROM_ECHO,
    /** T2: the clock does not count the time during which the machine was suspended. */
    FORGETS_SUSPENDED_TIME,
    /** T4: a broker counts as dead after its link was reset, although it runs. */
    RESET_MEANS_DEAD,
    /**
     * T4: a broker that Akka reports as unreachable counts as dead after a short silence. Akka may report it at any
     * time.
     */
    DOUBT_MEANS_DEAD,
    /** F6: a second process with a broker's id gets a session while the first one is alive. */
    ADMITS_A_SECOND_PROCESS,
    /** M1: a replaced disk votes with the id of the lost one. */
    WIPED_DISK_KEEPS_ITS_ID,
    /** M5: a replica counts as sound after a power failure. */
    TRUSTS_UNCLEAN_DISK,
    /** L8: a replica with a damaged log counts as sound. */
    TRUSTS_DAMAGED_DISK,
    /** L7: a replica goes on after a failed write, flush or store. */
    GOES_ON_AFTER_A_FAILED_WRITE,
    /** L7: flushes are reported that did not happen. */
    LIES_ABOUT_FLUSH
}
