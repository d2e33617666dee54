package barnabas.records;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decompresses the records of a batch. If the bytes are invalid, Kafka's codecs may throw anything, even an
 * {@link Error}, which would end the broker. This class throws an {@link IOException} instead. Only an
 * {@link OutOfMemoryError} is passed on.
 */
final class DecompressedRecords extends InputStream {
    /** The broker cannot load a codec. The bytes are not to blame. */
    static final class CodecMissingException extends IOException {
        private static final long serialVersionUID = 1L;

        CodecMissingException(Throwable cause) {
            super("the codec's native library cannot be loaded: java.io.tmpdir must allow execution", cause);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(DecompressedRecords.class);
    private static final AtomicBoolean MISSING_LOGGED = new AtomicBoolean();

    private final InputStream codec;

    /** Reads from a codec, and closes it in the end. */
    DecompressedRecords(InputStream codec) {
        this.codec = codec;
    }

    /** Decompresses the batch that begins at the buffer's position. The caller must limit how much it reads. */
    static InputStream of(ByteBuffer batch) throws IOException {
        ByteBuffer bytes = batch.slice();
        int codec = BatchHeader.read(bytes, 0).codec();
        if (codec > CompressionType.ZSTD.id) {
            throw new IOException("codec=" + codec + " is unknown");
        }
        if (codec == CompressionType.SNAPPY.id) {
            SnappyBlocks.check(bytes.slice(BatchHeader.SIZE, bytes.limit() - BatchHeader.SIZE));
        }
        return new DecompressedRecords(guarded(() -> open(bytes)));
    }

    /** Does not use Kafka's own iterator, which allocates as much memory as a record's length field claims. */
    private static InputStream open(ByteBuffer batch) {
        DefaultRecordBatch whole = (DefaultRecordBatch)
                MemoryRecords.readableRecords(batch).batches().iterator().next();
        return KafkaClients.recordInputStream(whole);
    }

    @Override
    public int read() throws IOException {
        return guarded(codec::read);
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        return guarded(() -> codec.read(into, from, count));
    }

    @Override
    public void close() throws IOException {
        codec.close();
    }

    private static <T> T guarded(Callable<T> step) throws IOException {
        try {
            return step.call();
        } catch (OutOfMemoryError full) {
            throw full;
        } catch (Throwable thrown) {
            // Kafka wraps exceptions from the beginning of a stream.
            Throwable cause =
                    thrown instanceof KafkaException && thrown.getCause() != null ? thrown.getCause() : thrown;
            if (cause instanceof LinkageError) {
                throw missing(cause);
            }
            throw new IOException(cause.toString(), cause);
        }
    }

    private static CodecMissingException missing(Throwable cause) {
        CodecMissingException missing = new CodecMissingException(cause);
        if (!MISSING_LOGGED.getAndSet(true)) {
            LOG.error("java.io.tmpdir={}: {}", System.getProperty("java.io.tmpdir"), missing.getMessage(), cause);
        }
        return missing;
    }
}
