package barnabas.tier;

import barnabas.log.AbortedBatches;
import barnabas.records.Codecs;
import barnabas.records.CorruptBatchException;
import barnabas.records.RecordBatches;
import barnabas.tier.StoredHistory.Loss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** One pass over the committed records of a {@link StoredHistory}, from an offset on. Each method blocks. */
final class HistoryReader {
    private final RemoteReader reader;
    private final long from;
    private final StoredHistory.Visitor visitor;
    private final List<Loss> losses = new ArrayList<>();

    HistoryReader(RemoteReader reader, long from, StoredHistory.Visitor visitor) {
        this.reader = reader;
        this.from = from;
        this.visitor = visitor;
    }

    /** Returns what is lost. */
    List<Loss> read(RemoteLog log) throws IOException {
        long covered = from;
        for (RemoteSegment segment : log.from(from).segments()) {
            if (segment.baseOffset() > covered) {
                RemoteLog.Gap gap = new RemoteLog.Gap(covered, segment.baseOffset());
                lose(gap.from(), gap.to(), reader.describe(gap));
            }
            read(segment);
            covered = segment.endOffset();
        }
        return losses;
    }

    private void read(RemoteSegment segment) throws IOException {
        Footer footer;
        try {
            footer = reader.footer(segment);
        } catch (RemoteDamageException damage) {
            lose(segment.baseOffset(), segment.endOffset(), String.valueOf(damage.getMessage()));
            visitor.onProgress(segment.batchBytes());
            return;
        }
        AbortedBatches aborted = new AbortedBatches(footer.aborted());
        for (Footer.Block block : footer.blocks()) {
            if (block.endOffset() > from) {
                read(segment, block, aborted);
            }
            visitor.onProgress(block.bytes());
        }
    }

    private void read(RemoteSegment segment, Footer.Block block, AbortedBatches aborted) throws IOException {
        try {
            ByteBuffer batches = reader.block(segment, block);
            visitor.onCompression(Codecs.prevailingIn(batches));
            RecordBatches.visit(batches, Math.max(from, block.firstOffset()), (batch, record) -> {
                if (!aborted.contains(batch)) {
                    visitor.onRecord(record);
                }
            });
        } catch (RemoteDamageException damage) {
            lose(block.firstOffset(), block.endOffset(), String.valueOf(damage.getMessage()));
        } catch (CorruptBatchException unreadable) {
            lose(
                    block.firstOffset(),
                    block.endOffset(),
                    "the records of " + segment.name() + " cannot be read: " + unreadable.getMessage());
        }
    }

    private void lose(long first, long end, String cause) {
        Loss loss = new Loss(first, end, cause);
        losses.add(loss);
        visitor.onLoss(loss);
    }
}
