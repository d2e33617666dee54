package barnabas.log;

import barnabas.log.directory.ReplicaRecord;
import barnabas.records.ControlBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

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
        ByteBuffer membership = ControlBatches.voters(
                at,
                epoch,
                nowMs,
                voters.stream()
                        .map(voter -> new ControlBatches.Voter(voter.broker().value(), voter.directoryId()))
                        .toList());
        log.append(new ByteBuffer[] {membership}, at);
        log.flush();
    }
}
