package barnabas.consensus;

import barnabas.model.BrokerId;

/**
 * What a replica needs to know about the other brokers: which are alive, which one announces that it leads the
 * partition, and which pings they have echoed. {@link LinkWatch} provides the answers, in production and in the
 * simulation. A partition with a single replica never asks for other brokers.
 */
public interface Links {
    /** The value of {@link #echoedMs} if no ping has been echoed. */
    long NEVER = Long.MIN_VALUE / 2;

    /** The value of {@link #announcedEpoch} if the broker does not announce that it leads. */
    int NO_EPOCH = -1;

    /**
     * Whether the broker counts as alive: it was heard from within the election timeout, and is not known to be dead
     * (rule T4).
     */
    boolean isAlive(BrokerId broker);

    /** The number of the newest link session to the broker. Each session has a higher number than the one before. */
    long session(BrokerId broker);

    /** When this broker sent the newest ping that the other has echoed in this session, or {@link #NEVER}. */
    long echoedMs(BrokerId broker);

    /** The epoch in which the broker announces that it leads the partition, or {@link #NO_EPOCH} (rule T1). */
    int announcedEpoch(BrokerId broker);

    /**
     * The epoch in which this broker announces that it leads the partition, or {@link #NO_EPOCH}. The driver withdraws
     * the announcement when this replica has stopped (rule T1), and ticks the replica.
     */
    int ownAnnouncedEpoch();

    /**
     * Whether any replica of this broker waits for a disk that hangs. In that case, none of them leads if others can
     * (rule T1).
     */
    boolean diskHangs();

    /** How long another broker may be silent at present, see {@link SilenceTimeout}. */
    long silenceTimeoutMs();

    /** Since when this broker has observed its links without a gap, see {@link ObservedSince}. */
    long observedSinceMs();
}
