package barnabas.records;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Compresses a producer's batch with the codec of its topic (compression.type). The decompressed bytes are the same for
 * all codecs, so they are copied without parsing the records.
 */
public final class Recompression {
    private static final String UNCOMPRESSED = "uncompressed";
    private static final int CHUNK_BYTES = 16 * 1024;

    private Recompression() {}

    /**
     * Compresses the batch at the buffer's position again.
     *
     * @param type a value of compression.type, except {@code producer}
     * @param level compression level; ignored by codecs without levels
     * @return {@code batch} itself if it already has this codec
     * @throws IOException if the records cannot be read, or take more than {@link RecordBatches#DECOMPRESSED_MAX}
     */
    public static ByteBuffer of(ByteBuffer batch, String type, int level) throws IOException {
        CompressionType codec = type.equals(UNCOMPRESSED) ? CompressionType.NONE : CompressionType.forName(type);
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        if (header.codec() == codec.id) {
            return batch;
        }
        ByteBuffer whole = batch.slice(batch.position(), header.sizeInBytes());
        ByteBufferOutputStream bytes = new ByteBufferOutputStream(header.sizeInBytes());
        bytes.write(whole.slice(0, BatchHeader.SIZE));
        try (InputStream records = records(whole, header);
                OutputStream compressed = compression(codec, level).wrapForOutput(bytes, BatchHeader.MAGIC)) {
            copy(records, compressed);
        } catch (KafkaException | LinkageError broken) {
            throw new IOException("records cannot be compressed: " + broken, broken);
        }
        ByteBuffer result = bytes.buffer().flip();
        BatchHeader.stampCodec(result, 0, codec.id);
        return result;
    }

    private static InputStream records(ByteBuffer whole, BatchHeader header) throws IOException {
        return header.isCompressed()
                ? DecompressedRecords.of(whole)
                : new ByteBufferInputStream(whole.slice(BatchHeader.SIZE, whole.limit() - BatchHeader.SIZE));
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        long all = 0;
        for (int read = from.read(chunk); read > 0; read = from.read(chunk)) {
            all += read;
            if (all > RecordBatches.DECOMPRESSED_MAX) {
                throw new IOException("records take more than bytes=" + RecordBatches.DECOMPRESSED_MAX);
            }
            to.write(chunk, 0, read);
        }
    }

    private static Compression compression(CompressionType codec, int level) {
        return switch (codec) {
            case GZIP -> Compression.gzip().level(level).build();
            case LZ4 -> Compression.lz4().level(level).build();
            case ZSTD -> Compression.zstd().level(level).build();
            default -> Compression.of(codec).build();
        };
    }
}
