package barnabas.tier;

import barnabas.log.AbortedTransaction;
import barnabas.log.ClosedSegment;
import barnabas.log.LogView;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.store.ObjectStore;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.apache.kafka.common.utils.Utils;

/**
 * One remote segment on its way to the store (rule U7). A first pass over the local segment verifies the batches, and
 * computes the footer. The store then reads them from the file, so no segment is held in memory.
 */
final class Upload implements ObjectStore.Content {
    /** The most bytes of batches in a segment and in a block, unless a single batch is larger (rules U1, U2). */
    record Sizes(int segmentBytes, int blockBytes) {
        static final Sizes DEFAULT = new Sizes(128 << 20, 4 << 20);
    }

    /** The SDK of S3 asks for 4 KiB at a time, which would be a system call each. */
    private static final int READ_BYTES = 64 * 1024;

    private final Path file;
    private final int firstPosition;
    private final List<Footer.Block> blocks;
    private final ByteBuffer footer;
    private final RemoteSegment segment;

    private Upload(Path file, int firstPosition, List<Footer.Block> blocks, ByteBuffer footer, RemoteSegment segment) {
        this.file = file;
        this.firstPosition = firstPosition;
        this.blocks = blocks;
        this.footer = footer;
        this.segment = segment;
    }

    /**
     * Makes the first pass, from an offset to the end of its local segment, or as far as a remote segment has room.
     *
     * @throws barnabas.log.DamagedLogException if the local segment is damaged
     */
    static Upload prepare(
            PartitionId partition,
            LogView log,
            long fromOffset,
            LeaderEpochs epochs,
            int generation,
            Sizes sizes,
            long nowMs)
            throws IOException {
        ClosedSegment source = Objects.requireNonNull(ClosedSegment.at(log, fromOffset));
        Blocks cut = new Blocks(fromOffset, sizes);
        source.forEachVerified(fromOffset, cut::add);
        List<Footer.Block> blocks = cut.finish();
        long endOffset = blocks.getLast().endOffset();
        List<AbortedTransaction> aborted = log.abortedTransactions(fromOffset, endOffset).stream()
                .filter(each -> each.firstOffset() < endOffset && each.lastOffset() >= fromOffset)
                .toList();
        Position base = epochs.at(fromOffset);
        Position end = epochs.at(endOffset);
        ByteBuffer footer = new Footer(blocks, aborted).encode(partition, base, end);
        long newestMs = blocks.stream().mapToLong(Footer.Block::newestMs).max().orElseThrow();
        return new Upload(
                source.file(),
                cut.firstPosition,
                blocks,
                footer,
                new RemoteSegment(
                        base,
                        end,
                        newestMs,
                        cut.bytes,
                        epochs.own(),
                        generation,
                        (long) cut.bytes + footer.limit(),
                        nowMs));
    }

    /** Cuts batches into blocks. */
    private static final class Blocks {
        private final Sizes sizes;
        private final List<Footer.Block> finished = new ArrayList<>();
        private final CRC32C crc = new CRC32C();
        private int firstPosition;
        private int recoveries;
        private int bytes;
        private long blockOffset;
        private int blockPosition;
        private long newestMs = BatchHeader.NO_TIMESTAMP;
        private long nextOffset;

        Blocks(long fromOffset, Sizes sizes) {
            this.blockOffset = fromOffset;
            this.sizes = sizes;
        }

        boolean add(BatchHeader header, int position, ByteBuffer batch) {
            long withBatch = (long) bytes + header.sizeInBytes();
            if (bytes == 0) {
                firstPosition = position;
                recoveries = Position.recoveriesBefore(header.leaderEpoch());
            } else if (withBatch > sizes.segmentBytes()) {
                return false;
            } else if (Position.recoveriesBefore(header.leaderEpoch()) != recoveries) {
                return false; // so that the names of the objects show each recovery of this log (rule U33)
            } else if (withBatch - blockPosition > sizes.blockBytes()) {
                finishBlock();
            }
            crc.update(batch);
            bytes += header.sizeInBytes();
            newestMs = Math.max(newestMs, header.newestRecordTime());
            nextOffset = header.nextOffset();
            return true;
        }

        private void finishBlock() {
            finished.add(new Footer.Block(
                    blockOffset, nextOffset, blockPosition, bytes - blockPosition, newestMs, (int) crc.getValue()));
            blockOffset = nextOffset;
            blockPosition = bytes;
            newestMs = BatchHeader.NO_TIMESTAMP;
            crc.reset();
        }

        List<Footer.Block> finish() {
            finishBlock();
            return finished;
        }
    }

    RemoteSegment segment() {
        return segment;
    }

    @Override
    public long sizeBytes() {
        return segment.objectBytes();
    }

    /** Opens the file for itself, because an interrupt would close a shared channel for all its users (rule U21). */
    @Override
    public InputStream open() throws IOException {
        return new SequenceInputStream(
                new BufferedInputStream(new SecondPass(), READ_BYTES), new ByteArrayInputStream(Utils.toArray(footer)));
    }

    /** The batches. Each block must still match its CRC, so the store accepts only what was verified. */
    private final class SecondPass extends InputStream {
        private final RandomAccessFile source = new RandomAccessFile(file.toFile(), "r");
        private final Iterator<Footer.Block> further = blocks.iterator();
        private final CRC32C crc = new CRC32C();
        private Footer.Block block = further.next();
        private int left = block.bytes();

        SecondPass() throws IOException {
            source.seek(firstPosition);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int at, int length) throws IOException {
            if (left == 0) {
                if (!further.hasNext()) {
                    return -1;
                }
                block = further.next();
                left = block.bytes();
                crc.reset();
            }
            int count = Math.min(length, left);
            source.readFully(into, at, count);
            crc.update(into, at, count);
            left -= count;
            if (left == 0 && (int) crc.getValue() != block.crc()) {
                throw new IOException(
                        "segment=" + file + " has changed during its upload, at offset=" + block.firstOffset());
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            source.close();
        }
    }
}
