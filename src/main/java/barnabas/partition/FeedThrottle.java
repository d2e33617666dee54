package barnabas.partition;

import barnabas.metadata.KafkaThrottles;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits how fast this broker sends batches to replicas that do not vote yet, so that moving replicas leaves bandwidth
 * for clients (KIP-73). The limits are in bytes per second over all partitions. There is one for this broker as a
 * leader, and one for each other broker as a follower, which every leader applies on its own. A third limit is for the
 * balancer's moves (rule W14). Voters are never limited, because producers wait for them. Thread-safe.
 */
public final class FeedThrottle {
    public static final long UNLIMITED = KafkaThrottles.UNLIMITED;

    /** The current limits. Called on the replicas' threads, so it must not block. */
    public interface Rates {
        /** The limit for this broker as a leader, if it applies to this partition; otherwise {@link #UNLIMITED}. */
        long leader(PartitionId partition);

        /**
         * The limit for the broker {@code to} as a follower, if it applies to this partition; otherwise
         * {@link #UNLIMITED}.
         */
        long follower(PartitionId partition, BrokerId to);

        /**
         * The limit for all of the balancer's moves that this broker sends, if this partition is among them; otherwise
         * {@link #UNLIMITED} (rule W14).
         */
        long balancer(PartitionId partition);
    }

    private static final long SECOND_MS = 1000;

    private static final Duration RETRY = Duration.ofMillis(50);
    private static final Duration BALANCER_RETRY = Duration.ofMillis(5);

    /** A burst of this size disturbs nobody. */
    private static final long SMALL_BURST_BYTES = 1 << 20;

    /**
     * How much may be sent at this moment within one limit. After a batch that was too large, this is negative for a
     * while.
     */
    private static final class Bucket {
        private long bytes;
        private long filledMs;

        Bucket(long rate, long nowMs) {
            bytes = burstBytes(rate);
            filledMs = nowMs;
        }

        void fill(long rate, long nowMs) {
            long passedMs = Math.min(SECOND_MS, nowMs - filledMs);
            // Fractions of a byte are not lost: while less than one byte has accrued, filledMs stays.
            long come = multiplied(rate, passedMs) / SECOND_MS;
            if (come > 0) {
                bytes = Math.min(bytes, burstBytes(rate) - come) + come;
                filledMs = nowMs;
            }
        }

        /** How much unused capacity is saved up. With that of a whole second, most replicas would move at full speed. */
        private static long burstBytes(long rate) {
            return Math.max(rate / 25, Math.min(rate, SMALL_BURST_BYTES));
        }

        private static long multiplied(long rate, long ms) {
            return rate > Long.MAX_VALUE / SECOND_MS ? Long.MAX_VALUE : rate * ms;
        }
    }

    private final Rates rates;
    private final Map<BrokerId, Bucket> followers = new HashMap<>();
    private @Nullable Bucket leader;
    private @Nullable Bucket balancer;

    public FeedThrottle(Rates rates) {
        this.rates = rates;
    }

    /**
     * Reserves bytes that may be sent to a follower now. They count as sent until {@link #sent} reports the real
     * number.
     *
     * @return at most {@code wanted}; 0 if the follower has to wait
     */
    int take(PartitionId partition, BrokerId to, int wanted, long nowMs) {
        long asLeader = rates.leader(partition);
        long asFollower = rates.follower(partition, to);
        long forBalancer = rates.balancer(partition);
        synchronized (this) {
            List<Bucket> bounds = refillBuckets(to, asLeader, asFollower, forBalancer, nowMs);
            long allowed = wanted;
            for (Bucket bound : bounds) {
                allowed = Math.min(allowed, bound.bytes);
            }
            int taken = (int) Math.max(0, allowed);
            bounds.forEach(bound -> bound.bytes -= taken);
            return taken;
        }
    }

    /**
     * Reports how much was sent. It can be more than {@code taken}, because a batch is sent whole, or nothing if the
     * read failed.
     */
    void sent(PartitionId partition, BrokerId to, int taken, int bytes, long nowMs) {
        long asLeader = rates.leader(partition);
        long asFollower = rates.follower(partition, to);
        long forBalancer = rates.balancer(partition);
        synchronized (this) {
            refillBuckets(to, asLeader, asFollower, forBalancer, nowMs).forEach(bound -> bound.bytes -= bytes - taken);
        }
    }

    /**
     * When a follower that has to wait asks again. A short pause keeps bursts small. The balancer's few moves can afford
     * it, but an operator may move thousands of partitions at once.
     */
    Duration retryAfter(PartitionId partition) {
        return rates.balancer(partition) == UNLIMITED ? RETRY : BALANCER_RETRY;
    }

    /** The limits that apply now. What is sent without a limit does not use up any limit either. */
    private List<Bucket> refillBuckets(BrokerId to, long asLeader, long asFollower, long forBalancer, long nowMs) {
        List<Bucket> bounds = new ArrayList<>(3);
        if (asLeader != UNLIMITED) {
            leader = refilled(leader, asLeader, nowMs);
            bounds.add(leader);
        }
        if (asFollower != UNLIMITED) {
            bounds.add(followers.compute(to, (broker, known) -> refilled(known, asFollower, nowMs)));
        }
        if (forBalancer != UNLIMITED) {
            balancer = refilled(balancer, forBalancer, nowMs);
            bounds.add(balancer);
        }
        return bounds;
    }

    private static Bucket refilled(@Nullable Bucket known, long rate, long nowMs) {
        Bucket bucket = known == null ? new Bucket(Math.max(1, rate), nowMs) : known;
        bucket.fill(Math.max(1, rate), nowMs);
        return bucket;
    }
}
