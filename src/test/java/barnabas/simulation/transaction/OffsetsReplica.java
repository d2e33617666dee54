package barnabas.simulation.transaction;

import barnabas.partition.FetchResult;
import barnabas.partition.MemoryReplica;
import barnabas.partition.ProduceResult;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** The leading replica of a partition of {@code __consumer_offsets}, as the coordinator of groups sees it. */
class OffsetsReplica extends MemoryReplica {
    private final Partition partition;
    private final int epoch;
    private final Flaw flaw;

    OffsetsReplica(Partition partition, Flaw flaw) {
        super(new barnabas.model.TopicPartition(partition.name.topic(), partition.name.partition()), partition.topicId);
        this.partition = partition;
        this.epoch = partition.log.leaderEpoch();
        this.flaw = flaw;
    }

    @Override
    public synchronized Snapshot snapshot() {
        long committed = partition.highWatermark();
        boolean leading = partition.log.leaderEpoch() == epoch;
        return new Snapshot(epoch, leading, leading, committed, 0, partition.endOffset(), 0, committed, committed);
    }

    /** The log is small, so the result has all of it. */
    @Override
    public synchronized FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        CommittedLog log = partition.log.committed();
        int from = log.size();
        while (from > 0 && log.entry(from - 1).header().nextOffset() > offset) {
            from--;
        }
        int bytes = 0;
        int to = from;
        while (to < log.size() && log.entry(to).header().nextOffset() <= partition.highWatermark()) {
            bytes += log.entry(to).header().sizeInBytes();
            to++;
        }
        ByteBuffer records = ByteBuffer.allocate(bytes);
        for (int index = from; index < to; index++) {
            records.put(read(log.entry(index)));
        }
        return new FetchResult(
                Errors.NONE, new WireBytes.InMemory(records.flip()), partition.highWatermark(), -1, 0, null);
    }

    private ByteBuffer read(Entry entry) {
        BatchHeader header = entry.header();
        if (flaw != Flaw.PENDING_OFFSETS_COUNT || !entry.isTransactionalData()) {
            return entry.batch().duplicate();
        }
        return RecordBatches.build(
                BatchFields.at(header.baseOffset(), header.leaderEpoch()), RecordBatches.records(entry.batch()));
    }

    @Override
    public CompletionStage<ProduceResult> append(ByteBuffer batch, int timeoutMs) {
        CompletableFuture<ProduceResult> result = partition.produce(batch, null);
        return flaw != Flaw.OFFSETS_HAVE_NO_ORDER
                ? result
                : result.thenApply(done -> new ProduceResult(done.error(), 0, -1, 0, done.message()));
    }

    @Override
    public CompletionStage<Errors> endTransaction(EndRequest request) {
        CompletableFuture<Errors> result = new CompletableFuture<>();
        if (flaw == Flaw.GROUPS_ANSWER_BEFORE_THE_MARKER) {
            partition.later(20, () -> partition.endInLog(request, ignored -> {}));
            result.complete(Errors.NONE);
        } else {
            partition.endInLog(request, result::complete);
        }
        return result;
    }
}
