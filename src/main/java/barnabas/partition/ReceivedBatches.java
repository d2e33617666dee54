package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.model.BrokerId;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.CorruptBatchException;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Batches from a leader or from this replica's log, with what consensus needs to know of them. */
final class ReceivedBatches implements BatchBytes {
    /** By base offset. One message to a replica that catches up can have ten thousand. */
    private final Map<Long, BatchAppended> batches;

    private final List<Batch> descriptors;

    private ReceivedBatches(Map<Long, BatchAppended> batches, List<Batch> descriptors) {
        this.batches = batches;
        this.descriptors = descriptors;
    }

    /**
     * Splits a sequence of batches.
     *
     * @throws CorruptBatchException if a batch does not match its CRC (rule L8), or if bytes are left over
     */
    static ReceivedBatches of(ByteBuffer records) {
        Map<Long, BatchAppended> batches = new HashMap<>();
        List<Batch> seen = new ArrayList<>();
        int end = RecordBatches.forEachHeader(records, (header, position) -> {
            if (!BatchHeader.hasValidCrc(records, position)) {
                throw new CorruptBatchException("batch at offset=" + header.baseOffset() + " does not match its CRC");
            }
            ByteBuffer batch = records.duplicate().position(position).limit(position + header.sizeInBytes());
            batches.putIfAbsent(header.baseOffset(), new BatchAppended(batch, header));
            seen.add(descriptors(batch, header));
        });
        if (end != records.limit()) {
            throw new CorruptBatchException("bytes=" + (records.limit() - end) + " after the last complete batch");
        }
        return new ReceivedBatches(batches, seen);
    }

    static Batch descriptors(ByteBuffer batch, BatchHeader header) {
        return new Batch(
                header.leaderEpoch(),
                header.baseOffset(),
                header.nextOffset(),
                header.isControl() ? control(batch) : Control.DATA);
    }

    private static Control control(ByteBuffer batch) {
        return switch (ControlBatches.kind(batch)) {
            case LEADER_CHANGE -> Control.LEADER_CHANGE;
            case VOTERS -> new Control.Voters(membership(ControlBatches.readVoters(batch)));
            case OTHER -> Control.DATA;
        };
    }

    private static Membership membership(List<ControlBatches.Voter> voters) {
        return new Membership(voters.stream()
                .map(voter -> ReplicaId.of(new BrokerId(voter.brokerId()), voter.directoryId()))
                .toList());
    }

    List<Batch> descriptors() {
        return descriptors;
    }

    @Override
    public BatchAppended of(Batch batch) {
        BatchAppended received = batches.get(batch.baseOffset());
        if (received == null) {
            throw new IllegalStateException("no batch at offset=" + batch.baseOffset() + " has arrived");
        }
        return received;
    }
}
