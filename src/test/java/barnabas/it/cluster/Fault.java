package barnabas.it.cluster;

import java.time.Duration;

/** The faults of a cluster. Each begins, lasts for a while, and is undone. */
enum Fault {
    /** kill -9 of a partition's leader, and a restart. */
    KILL_LEADER(Needs.NOTHING, Stall.KILLED),
    KILL_FOLLOWER(Needs.NOTHING, Stall.KILLED),
    KILL_CONTROLLER(Needs.NOTHING, Stall.KILLED),
    KILL_ALL(Needs.NOTHING, Stall.NO_LIMIT),
    /** SIGSTOP and SIGCONT. */
    PAUSE_LEADER(Needs.NOTHING, Stall.PAUSED),
    PAUSE_FOLLOWER(Needs.NOTHING, Stall.PAUSED),
    /** SIGTERM of one broker after the other. Each is restarted before the next one stops. */
    STOP_IN_TURN(Needs.NOTHING, Stall.NO_LIMIT),
    /** No connection between a leader and one follower. */
    CUT_PAIR(Needs.PROXIES, Stall.DETOUR),
    /** No data from a leader to one follower. */
    CUT_FROM_LEADER(Needs.PROXIES, Stall.DETOUR),
    /** No data from one follower to its leader. */
    CUT_TO_LEADER(Needs.PROXIES, Stall.DETOUR),
    /** No connection between a leader and all other brokers. */
    ISOLATE_LEADER(Needs.PROXIES, Stall.CUT_OFF),
    ISOLATE_FOLLOWER(Needs.PROXIES, Stall.CUT_OFF),
    /** As {@link #ISOLATE_LEADER}, but the leader gets one connection back a second before the other. */
    RETURN_IN_TURN(Needs.PROXIES, Stall.CUT_OFF),
    /** Only the replication links of a leader are cut off, not Akka. */
    CUT_LINKS(Needs.PROXIES, Stall.CUT_OFF),
    /** Only Akka on a leader is cut off, not the replication links. */
    CUT_AKKA(Needs.PROXIES, Stall.DETOUR),
    /** Connections between brokers are reset repeatedly. */
    RESETS(Needs.PROXIES, Stall.CUT_OFF),
    /** No connection between clients and a leader. */
    CUT_CLIENTS(Needs.PROXIES, Stall.NO_LIMIT),
    /** All data to and from a leader is delayed. */
    DELAYS(Needs.PROXIES, Stall.DETOUR),
    /** A follower restarts with an empty data directory. */
    WIPE_FOLLOWER(Needs.ALL_IN_SYNC, Stall.KILLED),
    /** The machine of a leader is gone: no data passes between it and any broker or client. */
    VANISH_LEADER(Needs.PROXIES, Stall.VANISHED);

    /** The precondition of a fault. */
    enum Needs {
        NOTHING,
        /** The cluster has proxies between its brokers. */
        PROXIES,
        /** All replicas are in sync. Otherwise there would be a second loss on top of the first one. */
        ALL_IN_SYNC
    }

    /** How long a client may wait while the fault lasts. */
    enum Stall {
        KILLED(Duration.ofMillis(800)),
        /** All brokers still reach each other, but some through a third one or slowly. */
        DETOUR(Duration.ofSeconds(3)),
        CUT_OFF(Duration.ofSeconds(5)),
        /** The client's request timeout is added, because only the silent broker has its connection. */
        PAUSED(Duration.ofSeconds(5)),
        /** The same, but not for the clients that the other brokers tell of the loss (rule C9). */
        VANISHED(Duration.ofSeconds(5)),
        /** There is no majority that clients reach. */
        NO_LIMIT(Duration.ofDays(1));

        final Duration max;

        Stall(Duration max) {
            this.max = max;
        }
    }

    private final Needs needs;
    private final Stall stall;

    Fault(Needs needs, Stall stall) {
        this.needs = needs;
        this.stall = stall;
    }

    Stall stall() {
        return stall;
    }

    Needs needs() {
        return needs;
    }
}
