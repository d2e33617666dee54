package barnabas.simulation.transaction;

import barnabas.log.SimulatedCompaction;
import barnabas.partition.FetchResult;
import barnabas.records.BatchHeader;
import barnabas.records.WireBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** A replica of {@code __consumer_offsets} whose log is compacted again and again. */
final class CompactedReplica extends OffsetsReplica {
    private static final long DELETE_RETENTION_MS = 1000;

    private final Partition partition;
    private final Flaw flaw;
    private List<ByteBuffer> batches = new ArrayList<>();
    /** So many entries of the log are in {@link #batches}, or were removed from them. */
    private int copied;

    CompactedReplica(Partition partition, Flaw flaw) {
        super(partition, flaw);
        this.partition = partition;
        this.flaw = flaw;
    }

    /** Copies what was committed since the last pass, and compacts the whole log. */
    void compact() {
        CommittedLog log = partition.log.committed();
        while (copied < log.size()) {
            batches.add(log.entry(copied).batch());
            copied++;
        }
        batches = SimulatedCompaction.compact(
                batches,
                partition.producers().lastStableOffset(partition.highWatermark()),
                flaw == Flaw.COMPACTION_KEEPS_ABORTED_OFFSETS
                        ? List.of()
                        : partition.log.leader().aborted(),
                partition.nowMs(),
                DELETE_RETENTION_MS);
    }

    @Override
    public synchronized FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        ByteBuffer records = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer batch : batches) {
            if (BatchHeader.read(batch, batch.position()).nextOffset() > offset) {
                records.put(batch.duplicate());
            }
        }
        return new FetchResult(
                Errors.NONE, new WireBytes.InMemory(records.flip()), partition.highWatermark(), -1, 0, null);
    }
}
