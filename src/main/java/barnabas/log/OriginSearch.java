package barnabas.log;

import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the epoch and the voters at a log's start, if {@code log-start} still has an earlier start (rule L3). It reads
 * the batches between the two. Deleting is the way out of damaged segments, so damage among them does not keep the
 * log closed.
 */
final class OriginSearch {
    private static final Logger LOG = LoggerFactory.getLogger(OriginSearch.class);

    private final LogOrigin recorded;
    private final long startOffset;
    private int epoch;
    private List<Vote> voters;

    /** @param recorded the content of {@code log-start} */
    OriginSearch(LogOrigin recorded, long startOffset) {
        this.recorded = recorded;
        this.startOffset = startOffset;
        this.epoch = recorded.position().epoch();
        this.voters = recorded.voters();
    }

    /** Call this for each segment, in the order of their offsets. */
    void read(Segment segment) throws IOException {
        long from = recorded.position().endOffset();
        int size = segment.size();
        if (from >= startOffset || segment.baseOffset() >= startOffset || size == 0) {
            return;
        }
        BatchCursor batches =
                segment.cursor(segment.baseOffset() >= from ? 0 : segment.floorPosition(from, size), size);
        while (batches.next()) {
            BatchHeader header = batches.header();
            if (header.baseOffset() >= startOffset) {
                return;
            }
            epoch = Math.max(epoch, header.leaderEpoch());
            if (header.baseOffset() >= from && header.isRaftControl()) {
                readControlBatch(segment, batches);
            }
        }
        if (batches.position() < size) {
            warnOfDamage(segment, batches);
        }
    }

    private void readControlBatch(Segment segment, BatchCursor batches) throws IOException {
        if (!batches.hasValidCrc()) {
            warnOfDamage(segment, batches);
        } else if (ControlBatches.kind(batches.batch()) == ControlBatches.Kind.VOTERS) {
            voters = ControlBatches.readVoters(batches.batch()).stream()
                    .map(voter -> new Vote(new BrokerId(voter.brokerId()), voter.directoryId()))
                    .toList();
        }
    }

    private static void warnOfDamage(Segment segment, BatchCursor batches) {
        LOG.warn(
                "segment={} is damaged at position={}, among deleted batches, so this replica may miss a change of the"
                        + " voters",
                segment.path(),
                batches.position());
    }

    /** @param explicitLogStart the one in {@code state.log} (rule U5) */
    LogOrigin origin(long explicitLogStart) {
        return new LogOrigin(
                new Position(epoch, startOffset), voters, Math.max(explicitLogStart, recorded.explicitLogStart()));
    }
}
