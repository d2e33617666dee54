package barnabas.tier;

import barnabas.records.BatchHeader;
import barnabas.records.OffsetAtTime;
import barnabas.records.RecordBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One search by time in a partition's remote records (rule U14). It is repeated after each {@link NotLoadedException},
 * and continues where it was, so it never needs two blocks in the cache at once. Used by one thread at a time.
 */
public final class RemoteSearch {
    /** A record, and the epoch of its batch. */
    public record Found(OffsetAtTime record, int leaderEpoch) {}

    private final CachedReads reads;

    /** No record below this offset is the wanted one. */
    private long searchedTo;

    /** {@link #newestMs} is that of the records below this offset. */
    private long comparedTo;

    private long newestMs = BatchHeader.NO_TIMESTAMP;

    public RemoteSearch(CachedReads reads) {
        this.reads = reads;
    }

    /** The first record between two offsets whose timestamp is at least this one. The timestamp must never fall. */
    public Optional<Found> firstAtOrAfter(long timestamp, long from, long to)
            throws NotLoadedException, RemoteDamageException {
        searchedTo = Math.max(searchedTo, from);
        while (searchedTo < to) {
            RemoteSegment segment = reads.segmentAt(searchedTo);
            Optional<Found> found = segment.newestMs() < timestamp ? Optional.empty() : firstIn(segment, timestamp);
            if (found.isPresent()) {
                return found.filter(first -> first.record().offset() < to);
            }
            searchedTo = segment.endOffset();
        }
        return Optional.empty();
    }

    private Optional<Found> firstIn(RemoteSegment segment, long timestamp)
            throws NotLoadedException, RemoteDamageException {
        List<Found> found = new ArrayList<>(1);
        for (Footer.Block block : reads.footer(segment, searchedTo).blocks()) {
            if (block.endOffset() > searchedTo && block.newestMs() >= timestamp) {
                reads.block(segment, block, searchedTo).forEach(searchedTo, (header, batch) -> {
                    if (header.newestRecordTime() >= timestamp) {
                        RecordBatches.firstAtOrAfter(batch, timestamp, searchedTo)
                                .ifPresent(record -> found.add(new Found(record, header.leaderEpoch())));
                    }
                    return found.isEmpty();
                });
                reads.release(segment, block);
                if (!found.isEmpty()) {
                    break;
                }
                searchedTo = block.endOffset();
            }
        }
        return found.stream().findFirst();
    }

    /** The newest timestamp from an offset on, in the segments that begin below another one; -1 if there is none. */
    public long newestMs(long from, long to) throws NotLoadedException, RemoteDamageException {
        comparedTo = Math.max(comparedTo, from);
        while (comparedTo < to) {
            RemoteSegment segment = reads.segmentAt(comparedTo);
            if (segment.baseOffset() == comparedTo) {
                newestMs = Math.max(newestMs, segment.newestMs());
            } else {
                compareRestOf(segment);
            }
            comparedTo = segment.endOffset();
        }
        return newestMs;
    }

    /** For a segment whose beginning is deleted, perhaps with its newest record. */
    private void compareRestOf(RemoteSegment segment) throws NotLoadedException, RemoteDamageException {
        for (Footer.Block block : reads.footer(segment, comparedTo).blocks()) {
            if (block.firstOffset() >= comparedTo) {
                newestMs = Math.max(newestMs, block.newestMs());
            } else if (block.endOffset() > comparedTo) {
                reads.block(segment, block, comparedTo).forEach(comparedTo, (header, batch) -> {
                    boolean isCut = header.baseOffset() < comparedTo && !header.isControl();
                    newestMs = Math.max(
                            newestMs, isCut ? RecordBatches.newestFrom(batch, comparedTo) : header.newestRecordTime());
                    return true;
                });
                reads.release(segment, block);
            }
        }
    }
}
