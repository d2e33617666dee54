package barnabas.log;

import barnabas.log.directory.ReplicaRecord;
import barnabas.records.ControlBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces the voters of a partition without the consent of a majority, for {@code barnabas cluster recover --unsafe}
 * (rule M9). Only for a log that no replica has open.
 */
public final class ForcedMembership {
    private ForcedMembership() {}

    /**
     * Appends a membership to the end of the log, and flushes it. Blocks.
     *
     * @param epoch must be later than all epochs in the log, and no other broker may have voted in it
     */
    public static void append(PartitionLog log, int epoch, List<ReplicaRecord.Vote> voters, long nowMs)
            throws IOException {
        long at = log.endOffset();
        log.append(new ByteBuffer[] {ControlBatches.voters(at, epoch, nowMs, ofBatch(voters))}, at);
        log.flush();
    }

    /** Does the same for a mirrored partition, with the batches of a promotion (rule Y17). */
    public static void promote(PartitionLog log, int epoch, List<ReplicaRecord.Vote> voters, long nowMs)
            throws IOException {
        long from = log.endOffset();
        List<ByteBuffer> batches = new ArrayList<>();
        openTransactions(log.view())
                .forEach((producerId, producerEpoch) -> batches.add(
                        ControlBatches.abortMarker(from + batches.size(), epoch, nowMs, producerId, producerEpoch)));
        batches.add(ControlBatches.promotion(from + batches.size(), epoch, nowMs, ofBatch(voters)));
        log.append(batches.toArray(ByteBuffer[]::new), from);
        log.flush();
    }

    /** The epoch of each producer whose transaction has a batch in the log, but no marker. */
    private static Map<Long, Short> openTransactions(LogView log) throws IOException {
        Map<Long, Short> open = new TreeMap<>();
        log.forEachHeader(log.segments()[0].baseOffset(), header -> {
            if (header.isEndMarker() && header.recordCount() > 0) {
                open.remove(header.producerId());
            } else if (header.isTransactional() && !header.isControl()) {
                open.put(header.producerId(), header.producerEpoch());
            }
            return true;
        });
        return open;
    }

    private static List<ControlBatches.Voter> ofBatch(List<ReplicaRecord.Vote> voters) {
        return voters.stream()
                .map(voter -> new ControlBatches.Voter(voter.broker().value(), voter.directoryId()))
                .toList();
    }
}
