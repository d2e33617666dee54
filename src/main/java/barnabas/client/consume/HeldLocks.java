package barnabas.client.consume;

import akka.Done;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locks that a member has in one share session: which of them to acknowledge and to renew, and what the leader's
 * answers mean for them (rule Q36). No clock, no I/O.
 *
 * <p>buffered --the stream takes the record--> emitted; buffered, emitted --accept, release, reject--> acknowledged
 * --sent, answered--> ended; any but sent --the lock is lost--> ended.
 */
final class HeldLocks {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** The buffer is meant to last for half a second. If it stands still, other members should get its records. */
    private static final long BUFFERED_MS_MAX = 3000;

    private record Key(TopicIdPartition partition, long offset) {
        static Key of(RecordLock lock) {
            return new Key(lock.partition(), lock.offset());
        }
    }

    private final long processingMaxMs;
    private final Map<Key, RecordLock> locks = new HashMap<>();
    private final Set<RecordLock> toAcknowledge = new LinkedHashSet<>();
    private final Set<RecordLock> toRenew = new LinkedHashSet<>();

    /** Their outcome is what the response says, whatever happens meanwhile. */
    private final Set<RecordLock> sent = new HashSet<>();

    private long lockMs = 30_000;
    private int buffered;
    private long bufferedBytes;

    HeldLocks(Duration maxProcessingTime) {
        this.processingMaxMs = maxProcessingTime.toMillis();
    }

    /** A response has named the duration of locks, or 0 if it has none. */
    void onLockDuration(int ms) {
        if (ms > 0) {
            lockMs = ms;
        }
    }

    long lockMs() {
        return lockMs;
    }

    boolean isEmpty() {
        return locks.isEmpty();
    }

    boolean isAcknowledging() {
        return !toAcknowledge.isEmpty() || !sent.isEmpty();
    }

    /** The records that the stream has not taken yet. */
    int buffered() {
        return buffered;
    }

    long bufferedBytes() {
        return bufferedBytes;
    }

    void addBuffered(RecordLock lock, int bytes, long nowMs) {
        add(lock);
        lock.bytes = bytes;
        lock.buffered = true;
        lock.heldSinceMs = nowMs;
        lock.lockedAtMs = nowMs;
        buffered++;
        bufferedBytes += bytes;
    }

    /** Adds offsets that are not for the stream. The type is null for a gap. */
    void addAcknowledged(RecordLock lock, @Nullable AcknowledgeType type) {
        add(lock);
        acknowledge(lock, type, null);
    }

    private void add(RecordLock lock) {
        RecordLock earlier = locks.put(Key.of(lock), lock);
        if (earlier != null) {
            lose(earlier, "the record has been delivered again");
        }
    }

    void onTaken(RecordLock lock, long nowMs) {
        unbuffer(lock);
        lock.heldSinceMs = nowMs;
    }

    private void unbuffer(RecordLock lock) {
        if (lock.buffered) {
            lock.buffered = false;
            buffered--;
            bufferedBytes -= lock.bytes;
        }
    }

    /** Must be called at most once for a lock. */
    void acknowledge(RecordLock lock, @Nullable AcknowledgeType type, @Nullable Reply<Done> reply) {
        lock.acknowledged = true;
        lock.type = type;
        lock.reply = reply;
        if (lock.endedBecause != null) {
            reportLoss(lock);
        } else {
            unbuffer(lock);
            toRenew.remove(lock);
            toAcknowledge.add(lock);
        }
    }

    void releaseBuffered() {
        locks.values().forEach(this::releaseIfBuffered);
    }

    private void releaseIfBuffered(RecordLock lock) {
        if (lock.take() != null) {
            acknowledge(lock, AcknowledgeType.RELEASE, null);
        }
    }

    /** Finds the locks that have expired, are due for renewal, or have been in the buffer for too long. */
    void onTick(long nowMs) {
        List<RecordLock> expired = new ArrayList<>();
        for (RecordLock lock : locks.values()) {
            // A release costs an attempt, so this happens to a record only once (rule Q36).
            if (lock.buffered && lock.deliveryCount() == 1 && nowMs - lock.heldSinceMs >= BUFFERED_MS_MAX) {
                releaseIfBuffered(lock);
            }
            long ageMs = nowMs - lock.lockedAtMs;
            if (lock.acknowledged || lock.renewing || ageMs < lockMs / 2) {
                continue;
            }
            if (ageMs >= lockMs) {
                expired.add(lock);
            } else if (lock.renewable && nowMs - lock.heldSinceMs < processingMaxMs) {
                toRenew.add(lock);
            } else {
                releaseIfBuffered(lock);
            }
        }
        for (RecordLock lock : expired) {
            boolean tooLong = nowMs - lock.heldSinceMs >= processingMaxMs;
            lose(lock, "it has expired" + (tooLong ? " after max-processing-time=" + processingMaxMs + "ms" : ""));
        }
    }

    /** The locks for the next request with acknowledgements, by partition. */
    Map<TopicIdPartition, List<RecordLock>> takeAcknowledgements() {
        Map<TopicIdPartition, List<RecordLock>> taken = take(toAcknowledge);
        taken.values().forEach(sent::addAll);
        return taken;
    }

    /** The locks for the next renewal. It has a request of its own, because a group may refuse all renewals. */
    Map<TopicIdPartition, List<RecordLock>> takeRenewals() {
        Map<TopicIdPartition, List<RecordLock>> taken = take(toRenew);
        taken.values().forEach(some -> some.forEach(lock -> lock.renewing = true));
        return taken;
    }

    /** A leader applies the locks of one partition together or not at all (rule Q16), so a suspect goes alone. */
    private static Map<TopicIdPartition, List<RecordLock>> take(Set<RecordLock> waiting) {
        Map<TopicIdPartition, List<RecordLock>> taken = new HashMap<>();
        for (Iterator<RecordLock> each = waiting.iterator(); each.hasNext(); ) {
            RecordLock lock = each.next();
            List<RecordLock> together = taken.computeIfAbsent(lock.partition(), any -> new ArrayList<>());
            if (together.isEmpty() || !(lock.suspect || together.get(0).suspect)) {
                together.add(lock);
                each.remove();
            }
        }
        taken.values().forEach(some -> some.sort(Comparator.comparingLong(RecordLock::offset)));
        return taken;
    }

    /** The leader has answered the acknowledgements of one partition. */
    void onAcknowledged(List<RecordLock> together, Errors error, String detail) {
        for (RecordLock lock : together) {
            sent.remove(lock);
            if (error == Errors.NONE) {
                confirm(lock);
            } else if (error != Errors.INVALID_RECORD_STATE) {
                fail(lock, error.exception(detail));
            } else if (together.size() > 1 && lock.endedBecause == null) {
                lock.suspect = true;
                toAcknowledge.add(lock);
            } else {
                end(lock, "the leader says " + detail);
                reportLoss(lock);
            }
        }
    }

    private void confirm(RecordLock lock) {
        // If a fetch ahead of the request has delivered the record again, the leader has applied it to that lock.
        RecordLock current = locks.get(Key.of(lock));
        end(lock, "it was acknowledged");
        if (current != null && current != lock) {
            lose(current, "an earlier delivery of the record has been acknowledged");
        }
        if (lock.reply != null) {
            lock.reply.done(Done.getInstance());
        }
    }

    /** The acknowledgement was sent, and there is no confirmation. */
    private void fail(RecordLock lock, Exception cause) {
        end(lock, "its acknowledgement has failed");
        Remedy remedy = cause instanceof AuthorizationException ? Remedy.GIVE_UP : Remedy.UNKNOWN_OUTCOME;
        report(lock, remedy, "the acknowledgement of " + lock + " was not confirmed: " + cause.getMessage(), cause);
    }

    /** The leader has answered the renewals of one partition. */
    void onRenewed(List<RecordLock> together, Errors error, String detail, long nowMs) {
        boolean temporary = error.exception() instanceof RetriableException; // the next tick tries again

        for (RecordLock lock : together) {
            lock.renewing = false;
            if (error == Errors.NONE) {
                lock.lockedAtMs = nowMs;
                lock.suspect = false;
            } else if (!lock.acknowledged && lock.endedBecause == null && !temporary) {
                onRenewalRefused(lock, together.size() == 1, detail);
            }
        }
    }

    private void onRenewalRefused(RecordLock lock, boolean alone, String detail) {
        if (!alone) {
            lock.suspect = true;
            toRenew.add(lock);
        } else {
            // The lock may be valid until its time is over, as in a group that allows no renewals.
            LOG.warn("the lock of {} was not renewed: {}", lock, detail);
            lock.renewable = false;
        }
    }

    /** The leader no longer has the locks of these partitions. */
    void lose(Predicate<TopicIdPartition> partitions, String reason) {
        locks.values().stream()
                .filter(lock -> partitions.test(lock.partition()))
                .toList()
                .forEach(lock -> lose(lock, reason));
    }

    /** The session has ended, and no response follows. */
    void loseAll(String reason) {
        lose(any -> true, reason);
        sent.forEach(lock -> fail(lock, new NetworkException(reason)));
        sent.clear();
    }

    private void lose(RecordLock lock, String reason) {
        end(lock, reason);
        if (lock.acknowledged && !sent.contains(lock)) {
            reportLoss(lock);
        }
    }

    private void end(RecordLock lock, String reason) {
        if (lock.endedBecause == null) {
            lock.endedBecause = reason;
        }
        locks.remove(Key.of(lock), lock);
        toAcknowledge.remove(lock);
        toRenew.remove(lock);
        lock.take();
        unbuffer(lock);
    }

    private static void reportLoss(RecordLock lock) {
        String message = "the lock of " + lock + " is lost: " + lock.endedBecause;
        report(lock, Remedy.GIVE_UP, message, new InvalidRecordStateException(message));
    }

    private static void report(RecordLock lock, Remedy remedy, String message, Exception cause) {
        if (lock.reply != null) {
            lock.reply.failed(new Failure(remedy, message, lock.partition().topicPartition(), lock.offset(), cause));
        }
    }
}
