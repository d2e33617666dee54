package barnabas.management.messages;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages for one response, and decides what is read for it. Its caller reads, and limits the time. Used
 * by one thread at a time.
 */
interface Gathering {
    /** How many bytes of records are read for one response. */
    long SCANNED_BYTES_MAX = 32 << 20;

    /** About how many bytes of keys, values and headers one response contains. */
    long RESPONSE_BYTES_MAX = 4 << 20;

    /**
     * The start and end offsets of a partition's log.
     *
     * @param atTime the first offset at or after the time of the query; null if there is none, or no such time
     */
    record Log(long start, long end, @Nullable Long atTime) {
        long clamp(long offset) {
            return Math.min(Math.max(offset, start), end);
        }
    }

    /** For these logs, by partition number. */
    static Gathering of(MessagesQuery query, Map<Integer, Log> logs) {
        return query.from() == MessagesQuery.LATEST ? new NewestMessages(query, logs) : new FirstMessages(query, logs);
    }

    /** Where to begin in each partition that has to be read next. Empty if the response is complete. */
    Map<Integer, Long> nextRound();

    /** Adds the next record of its partition. Returns whether to continue. */
    boolean add(ReadRecord read);

    /**
     * Everything before this offset was read. Returns whether that is all of the partition in this round. The last
     * offsets may have no record, because of a marker, a compaction or an election.
     */
    boolean advanceTo(int partition, long offset);

    /** The messages in order of time, but within a partition in order of their offsets. */
    MessageViews.Messages result(List<Integer> leaderless);
}
