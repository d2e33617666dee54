package barnabas.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Creates the batches that take the offsets which a mirror's source has no batch for (rule Y8). They have no records. */
public final class Fillers {
    /** A segment's index has 31 bits for an offset. */
    public static final int OFFSETS_MAX = 1 << 30;

    private Fillers() {}

    /** The fillers for the offsets from {@code from} up to, but not including, {@code to}. */
    public static List<ByteBuffer> between(long from, long to) {
        List<ByteBuffer> fillers = new ArrayList<>();
        for (long base = from; base < to; base += OFFSETS_MAX) {
            fillers.add(filler(base, Math.min(to, base + OFFSETS_MAX) - 1));
        }
        return fillers;
    }

    /** Turns a filler into a {@linkplain BatchHeader#isPurge purge}. */
    public static void markAsPurge(ByteBuffer filler) {
        BatchHeader.stampProducer(
                filler,
                filler.position(),
                BatchHeader.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                BatchHeader.PURGE_SEQUENCE);
    }

    private static ByteBuffer filler(long baseOffset, long lastOffset) {
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                BatchHeader.MAGIC,
                BatchHeader.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                BatchHeader.NO_SEQUENCE,
                baseOffset,
                lastOffset,
                BatchHeader.NO_EPOCH,
                TimestampType.CREATE_TIME,
                BatchHeader.NO_TIMESTAMP,
                /* isTransactional= */ false,
                /* isControlRecord= */ false);
        return bytes.clear();
    }
}
