package barnabas.partition;

import barnabas.model.Position;
import barnabas.records.OffsetAtTime;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemotePartition;
import barnabas.tier.RemoteSearch;
import barnabas.tier.RemoteSegment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Answers the questions of ListOffsets on a leader, from both tiers of its log (rule U14). */
record OffsetSearch(Published now, IsolationLevel isolation) {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private static final int ATTEMPTS_MAX = 3;

    private static final OffsetAndTimestamp NO_OFFSET = new OffsetAndTimestamp(Errors.NONE, -1, -1, -1);

    /** Whether a leader can answer before it knows the latest offset (rule C2). */
    static boolean asksForAStart(long timestamp) {
        return timestamp == EARLIEST || timestamp == EARLIEST_LOCAL;
    }

    /** The answer if it needs neither the disk nor the store; otherwise null. */
    @Nullable OffsetAndTimestamp known(long timestamp) {
        boolean beginsInStore = now.isOnlyInStore(now.logStart());
        if (timestamp == LATEST) {
            return offset(now.end(isolation), now.leaderEpoch());
        }
        if (timestamp == EARLIEST) {
            return offset(now.earliestOffset(), beginsInStore ? -1 : now.earliestEpoch());
        }
        if (timestamp == EARLIEST_LOCAL) {
            return offset(beginsInStore ? now.log().startOffset() : now.earliestOffset(), now.earliestEpoch());
        }
        return null;
    }

    private static OffsetAndTimestamp offset(long offset, int epoch) {
        return new OffsetAndTimestamp(Errors.NONE, offset, -1, epoch);
    }

    /**
     * Blocks on the disk, and never on the store.
     *
     * @param latest the replica's current state. Its starts may have moved while the search waited for the store
     * @param inStore how far earlier attempts have come; null if this leader has no remote side
     */
    OffsetAndTimestamp searchWithRetries(Supplier<Published> latest, long timestamp, @Nullable RemoteSearch inStore)
            throws IOException, NotLoadedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Published before = latest.get();
            if (!before.leads() || before.leaderEpoch() != now.leaderEpoch() || before.remote() != now.remote()) {
                return OffsetAndTimestamp.refused(Errors.NOT_LEADER_OR_FOLLOWER);
            }
            OffsetAndTimestamp found = new OffsetSearch(before, isolation).searchUnlessDeleted(timestamp, inStore);
            // A search misses the segments that are deleted under it, although the store may have their records.
            if (found != null
                    && latest.get().log().startOffset() == before.log().startOffset()) {
                return found;
            }
        }
        return OffsetAndTimestamp.refused(Errors.OFFSET_NOT_AVAILABLE);
    }

    private @Nullable OffsetAndTimestamp searchUnlessDeleted(long timestamp, @Nullable RemoteSearch inStore)
            throws IOException, NotLoadedException {
        try {
            return search(timestamp, inStore);
        } catch (NoSuchFileException deleted) {
            return null; // the log reports a file that it still needs as damage instead
        }
    }

    private OffsetAndTimestamp search(long timestamp, @Nullable RemoteSearch inStore)
            throws IOException, NotLoadedException {
        RemotePartition remote = now.remote();
        if (remote == null && now.isOnlyInStore(now.logStart())) {
            return OffsetAndTimestamp.refused(Errors.OFFSET_NOT_AVAILABLE); // it has only just been elected
        }
        if (timestamp == LATEST_TIERED || timestamp == EARLIEST_PENDING_UPLOAD) {
            return remote == null || !now.settings().tiering().enabled() ? NO_OFFSET : uploaded(remote, timestamp);
        }
        long end = now.end(isolation);
        if (inStore == null || !now.isOnlyInStore(now.logStart())) {
            return local(
                    timestamp == MAX_TIMESTAMP
                            ? now.log().offsetOfMaxTimestamp(end)
                            : now.log().offsetForTimestamp(timestamp, end));
        }
        long localStart = now.log().startOffset();
        long wanted = timestamp != MAX_TIMESTAMP
                ? timestamp
                : Math.max(
                        inStore.newestMs(now.logStart(), localStart),
                        now.log()
                                .offsetOfMaxTimestamp(end)
                                .map(OffsetAtTime::timestamp)
                                .orElse(-1L));
        if (wanted < 0) {
            return NO_OFFSET;
        }
        Optional<RemoteSearch.Found> older = inStore.firstAtOrAfter(wanted, now.logStart(), localStart);
        return older.isEmpty()
                ? local(now.log().offsetForTimestamp(wanted, end))
                : found(older.get().record(), older.get().leaderEpoch());
    }

    private OffsetAndTimestamp uploaded(RemotePartition remote, long timestamp) throws NotLoadedException {
        List<RemoteSegment> segments = remote.uploaded().segments();
        Position end = segments.isEmpty() ? Position.START : segments.getLast().end();
        if (timestamp == LATEST_TIERED) {
            return segments.isEmpty() ? NO_OFFSET : offset(end.endOffset() - 1, end.epoch());
        }
        long pending = Math.max(end.endOffset(), now.log().startOffset());
        return offset(pending, remote.epochOf(pending));
    }

    private OffsetAndTimestamp local(Optional<OffsetAtTime> record) throws IOException {
        return record.isEmpty()
                ? NO_OFFSET
                : found(record.get(), now.log().epochBelow(record.get().offset() + 1));
    }

    private static OffsetAndTimestamp found(OffsetAtTime record, int epoch) {
        return new OffsetAndTimestamp(Errors.NONE, record.offset(), record.timestamp(), epoch);
    }
}
