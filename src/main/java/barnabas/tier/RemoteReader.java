package barnabas.tier;

import barnabas.log.file.Crc;
import barnabas.model.PartitionId;
import barnabas.store.MissingObjectException;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import barnabas.store.UnreadableObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the footers and blocks of a partition's segments, and returns only what matches its CRC (rule U12). Each method
 * blocks, and throws a {@link RemoteDamageException} if the object is missing, damaged or foreign. Thread-safe.
 */
record RemoteReader(ObjectStore store, StoreKeys keys, PartitionId partition) {
    /** The bytes may have been damaged on their way. */
    private static final int ATTEMPTS = 2;

    /** No segment has room for the aborted transactions of a larger one. */
    private static final int FOOTER_BYTES_MAX = 64 << 20;

    /** A decoded footer takes about so many times its size. */
    private static final int FOOTER_GROWTH = 3;

    PartitionListing listFolder() throws StoreException {
        return PartitionListing.of(store.list(keys.folder(partition)));
    }

    Footer footer(RemoteSegment segment) throws IOException {
        return Footer.decode(
                read(
                        segment,
                        segment.batchBytes(),
                        footerBytes(segment),
                        new RemoteLog.Gap(segment.baseOffset(), segment.endOffset()),
                        bytes -> Footer.fault(bytes, partition, segment)),
                segment);
    }

    static long decodedFooterBytes(RemoteSegment segment) {
        return (long) FOOTER_GROWTH * footerBytes(segment);
    }

    private static int footerBytes(RemoteSegment segment) {
        return (int) Math.max(1, Math.min(FOOTER_BYTES_MAX, segment.objectBytes() - segment.batchBytes()));
    }

    ByteBuffer block(RemoteSegment segment, Footer.Block block) throws IOException {
        return read(
                segment,
                block.position(),
                block.bytes(),
                new RemoteLog.Gap(block.firstOffset(), block.endOffset()),
                bytes -> bytes.limit() == block.bytes() && Crc.of(bytes, 0, bytes.limit()) == block.crc()
                        ? null
                        : "its block at position=" + block.position() + " does not match its CRC");
    }

    private ByteBuffer read(
            RemoteSegment segment,
            int position,
            int length,
            RemoteLog.Gap offsets,
            Function<ByteBuffer, @Nullable String> check)
            throws IOException {
        String key = keys.folder(partition) + segment.name();
        String fault = null;
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                ByteBuffer bytes = store.get(key, position, length);
                fault = check.apply(bytes);
                if (fault == null) {
                    return bytes;
                }
            }
        } catch (MissingObjectException missing) {
            fault = "it is missing";
        } catch (UnreadableObjectException unreadable) {
            fault = unreadable.getMessage();
        }
        throw new RemoteDamageException("offsets " + offsets + " cannot be read from the object " + key + ": " + fault);
    }

    /** Names the object that a gap lacks, as far as its name is known. */
    String describe(RemoteLog.Gap gap) {
        return "offsets " + gap + " are in no object of the store " + store + ": " + keys.folder(partition)
                + String.format(Locale.ROOT, " lacks the segments from %020d_... on", gap.from());
    }
}
