package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The batches of clients and coordinators that a leader proposes together, so that they share one step of consensus and
 * one write. Stamps offset, epoch and time into them.
 */
final class Proposal implements BatchBytes {
    private final LeaderBatches others;
    private final ProducerStates producers;
    private final long logAppendTimeMs;
    private final List<Proposed> requests = new ArrayList<>();
    private final List<Long> baseOffsets = new ArrayList<>();
    /** For each idempotent producer, its last batch in this proposal. */
    private final Map<Long, BatchHeader> last = new HashMap<>();

    private int bytes;

    /**
     * @param others the leader's own batches, which it may write in the same step
     * @param logAppendTimeMs the broker's time, or -1 to keep the timestamps of the producers
     */
    Proposal(LeaderBatches others, ProducerStates producers, long logAppendTimeMs) {
        this.others = others;
        this.producers = producers;
        this.logAppendTimeMs = logAppendTimeMs;
    }

    /**
     * Checks the sequence of a request's batch (rule A5). Returns null if the batch cannot be in this proposal, but has
     * to wait for the next one.
     */
    ProducerStates.@Nullable Check check(Produce request) {
        BatchHeader header = request.header();
        if (!requests.isEmpty() && bytes + header.sizeInBytes() > LogAppender.WRITE_BYTES_MAX) {
            return null;
        }
        BatchHeader before = last.get(header.producerId());
        if (before == null) {
            return request.isOfCoordinator() ? checkEpoch(header) : producers.check(header);
        }
        boolean follows = header.producerEpoch() == before.producerEpoch()
                && header.isTransactional() == before.isTransactional()
                && !before.isControl()
                && (request.isOfCoordinator()
                        || header.baseSequence() == BatchHeader.incrementSequence(before.lastSequence(), 1));
        return follows ? ProducerStates.Accepted.ACCEPTED : null;
    }

    /** The transactional batches of coordinators all have the same sequence. */
    private ProducerStates.Check checkEpoch(BatchHeader header) {
        ProducerStates.Active known = producers.find(header.producerId());
        return known == null || known.epoch() <= header.producerEpoch()
                ? ProducerStates.Accepted.ACCEPTED
                : new ProducerStates.Rejected(
                        Errors.INVALID_PRODUCER_EPOCH,
                        "producerId=" + header.producerId() + " epoch=" + header.producerEpoch()
                                + " is older than epoch=" + known.epoch());
    }

    /** Whether a batch of this producer is in the proposal. */
    boolean contains(long producerId) {
        return last.containsKey(producerId);
    }

    void add(Proposed request) {
        BatchHeader header = request.header();
        requests.add(request);
        bytes += header.sizeInBytes();
        if (header.hasProducerId()) {
            last.put(header.producerId(), header);
        }
    }

    List<Proposed> requests() {
        return requests;
    }

    int bytes() {
        return bytes;
    }

    List<Integer> recordCounts() {
        List<Integer> counts = new ArrayList<>(requests.size());
        requests.forEach(request -> counts.add(request.header().lastOffsetDelta() + 1));
        return counts;
    }

    /** Whether the batches have got offsets. If not, their bytes are unchanged. */
    boolean isPlaced() {
        return !baseOffsets.isEmpty();
    }

    /** The offset that the batch of a request has got. */
    long baseOffset(int request) {
        return baseOffsets.get(request);
    }

    @Override
    public BatchAppended of(Batch place) {
        if (!(place.control() instanceof Control.Data)) {
            return others.of(place);
        }
        Proposed request = requests.get(baseOffsets.size());
        ByteBuffer batch = request.batch();
        baseOffsets.add(place.baseOffset());
        int at = batch.position();
        BatchHeader.stampOffset(batch, at, place.baseOffset());
        BatchHeader.stampEpoch(batch, at, place.epoch());
        if (logAppendTimeMs >= 0 && !request.header().isControl()) {
            BatchHeader.stampLogAppendTime(batch, at, logAppendTimeMs);
        }
        return new BatchAppended(batch, BatchHeader.read(batch, at));
    }
}
