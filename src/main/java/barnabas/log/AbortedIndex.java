package barnabas.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.zip.CRC32C;

/**
 * The aborted transactions whose markers lie in one segment, in the order of the markers. The rows below the log's last
 * checkpoint are in the file {@code <base>.txnindex}, which has Kafka's format. Later rows are only in memory, because
 * recovery reads the headers of those batches anyway.
 *
 * <pre>
 * 0 version = 0 2 | 2 producer id 8 | 10 first offset 8 | 18 last offset 8 | 26 last stable offset 8
 * </pre>
 *
 * <p>Any number of threads may read while one adds rows and another one writes them to the file. The other methods need
 * the log for themselves.
 */
final class AbortedIndex {
    /**
     * What the file contains.
     *
     * @param crc a CRC-32C of all rows. It is calculated row by row, each time over the former value and the next row
     * @param lastOffset the last offset of the last row; -1 if there is none
     */
    record Written(int rows, int crc, long lastOffset) {
        static final Written NONE = new Written(0, 0, -1);

        Written plus(ByteBuffer row) {
            CRC32C next = new CRC32C();
            next.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, crc));
            next.update(row.duplicate());
            return new Written(rows + 1, (int) next.getValue(), row.getLong(row.position() + LAST_OFFSET_AT));
        }

        long bytes() {
            return (long) rows * ROW_BYTES;
        }
    }

    static final int ROW_BYTES = 34;

    private static final short VERSION = 0;
    private static final int LAST_OFFSET_AT = 18;
    private static final int ROWS_PER_READ = 100;

    private final LazyFile reading;
    private final LazyFile writing;
    /** By last offset. */
    private final ConcurrentNavigableMap<Long, AbortedTransaction> unwritten = new ConcurrentSkipListMap<>();

    private volatile Written written = Written.NONE;
    /** No transaction of this index begins below this offset, so most readers need not look for any. */
    private volatile long lowestFirstOffset = Long.MAX_VALUE;

    /** Whether the file has other rows than were written. */
    private volatile boolean damaged;

    AbortedIndex(LazyFile reading, LazyFile writing) {
        this.reading = reading;
        this.writing = writing;
    }

    /** Adds a transaction behind all others. Recovery may add one that is there already. */
    void add(AbortedTransaction ended) {
        if (ended.lastOffset() > written.lastOffset()) {
            lowestFirstOffset = Math.min(lowestFirstOffset, ended.firstOffset());
            unwritten.put(ended.lastOffset(), ended);
        }
    }

    /** Finds the transactions that end at or above {@code from} and begin below {@code upTo}. */
    void find(long from, long upTo, List<AbortedTransaction> found) throws IOException {
        if (lowestFirstOffset >= upTo) {
            return;
        }
        // Look into the memory BEFORE the file, because rows move from there to the file.
        List<AbortedTransaction> recent = new ArrayList<>();
        long memoryFrom = Long.MAX_VALUE;
        for (AbortedTransaction next : unwritten.tailMap(from, true).values()) {
            memoryFrom = Math.min(memoryFrom, next.lastOffset());
            if (!addIfBelow(next, upTo, recent)) {
                break;
            }
        }
        Written file = written;
        if (from <= file.lastOffset() && from < memoryFrom) {
            findInFile(file.rows(), from, memoryFrom, upTo, found);
        }
        found.addAll(recent);
    }

    private void findInFile(int rows, long from, long to, long upTo, List<AbortedTransaction> found)
            throws IOException {
        if (damaged) {
            throw markDamaged();
        }
        int next = firstEndingAt(from, rows);
        while (next < rows) {
            ByteBuffer some = read(next, Math.min(ROWS_PER_READ, rows - next));
            for (; some.hasRemaining(); next++) {
                AbortedTransaction row = decode(some);
                if (row.lastOffset() >= to || !addIfBelow(row, upTo, found)) {
                    return;
                }
            }
        }
    }

    /** Returns false if no later transaction begins below {@code upTo}, because all of those had been decided. */
    private static boolean addIfBelow(AbortedTransaction next, long upTo, List<AbortedTransaction> found) {
        if (next.firstOffset() < upTo) {
            found.add(next);
        }
        return next.lastStableOffset() < upTo;
    }

    private int firstEndingAt(long offset, int rows) throws IOException {
        int low = 0;
        int high = rows;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (decode(read(middle, 1)).lastOffset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private ByteBuffer read(int row, int count) throws IOException {
        ByteBuffer rows = ByteBuffer.allocate(count * ROW_BYTES);
        reading.read(rows, (long) row * ROW_BYTES);
        if (rows.limit() < rows.capacity()) {
            throw new DamagedLogException("file=" + reading.path() + " ends before row=" + (row + count));
        }
        return rows;
    }

    /** Writes the rows below an offset to the file. They are on disk when this returns. */
    void write(long upTo) throws IOException {
        Written next = written;
        List<AbortedTransaction> due = List.copyOf(unwritten
                .subMap(next.lastOffset(), false, Math.max(upTo, next.lastOffset()), false)
                .values());
        if (due.isEmpty()) {
            return;
        }
        ByteBuffer rows = ByteBuffer.allocate(due.size() * ROW_BYTES);
        for (AbortedTransaction row : due) {
            int at = rows.position();
            encode(row, rows);
            next = next.plus(rows.slice(at, ROW_BYTES));
        }
        ByteBuffer[] all = {rows.flip()};
        try (OpenFile lease = writing.lease()) {
            while (rows.hasRemaining()) {
                lease.file().write(all, 0, 1, written.bytes() + rows.position());
            }
            lease.file().force();
        }
        written = next;
        unwritten.headMap(next.lastOffset(), true).clear();
    }

    /** Whether the file has the rows that were written to it. Reads all of them. Any thread may call this. */
    boolean isIntact() throws IOException {
        Written expected = written;
        if (expected.rows() > 0 && sizeOfFile() < expected.bytes()) {
            return false;
        }
        Written read = Written.NONE;
        while (read.rows() < expected.rows()) {
            ByteBuffer some = read(read.rows(), Math.min(ROWS_PER_READ, expected.rows() - read.rows()));
            for (int at = 0; at < some.limit(); at += ROW_BYTES) {
                read = read.plus(some.slice(at, ROW_BYTES));
            }
        }
        return read.equals(expected);
    }

    /** From now on, readers get this exception instead of the rows of the file. */
    DamagedIndexException markDamaged() {
        damaged = true;
        return new DamagedIndexException("file=" + reading.path() + " does not match its CRC");
    }

    Written written() {
        return written;
    }

    /**
     * Takes over the rows of the file that end below an offset, and removes the others from it.
     *
     * @param expected what was written to the file last. A crash may have left later rows behind it
     * @return false if the file has other rows below the offset. The index is empty then
     */
    boolean load(Written expected, long upTo) throws IOException {
        long size = sizeOfFile();
        long rows = size / ROW_BYTES;
        Written read = Written.NONE;
        Written kept = Written.NONE;
        long lowest = Long.MAX_VALUE;
        boolean intact = rows >= expected.rows();
        boolean more = intact;
        while (more && read.rows() < rows) {
            ByteBuffer some = read(read.rows(), (int) Math.min(ROWS_PER_READ, rows - read.rows()));
            while (more && some.hasRemaining()) {
                read = read.plus(some.slice(some.position(), ROW_BYTES));
                AbortedTransaction row = decode(some);
                if (row.lastOffset() < upTo) {
                    kept = read;
                    lowest = Math.min(lowest, row.firstOffset());
                }
                intact &= read.rows() != expected.rows() || read.equals(expected);
                more = intact && (row.lastOffset() < upTo || read.rows() < expected.rows());
            }
        }
        if (!intact || kept.rows() > expected.rows()) {
            clear();
            return false;
        }
        lowestFirstOffset = lowest;
        written = kept;
        if (size > kept.bytes()) {
            cutFile(kept.bytes());
        }
        return true;
    }

    private long sizeOfFile() throws IOException {
        try (OpenFile lease = reading.lease()) {
            return lease.file().size();
        } catch (NoSuchFileException missing) {
            return 0;
        }
    }

    private void cutFile(long bytes) throws IOException {
        try (OpenFile lease = writing.lease()) {
            lease.file().truncate(bytes);
        }
    }

    /**
     * Forgets the transactions whose marker lies at or above an offset. Returns false if the file is damaged. The index
     * is empty then.
     */
    boolean keepBelow(long offset) throws IOException {
        unwritten.tailMap(offset, true).clear();
        return written.lastOffset() < offset || load(written, offset);
    }

    /** Forgets all transactions. Their rows in the file are void. */
    void clear() {
        written = Written.NONE;
        damaged = false;
        unwritten.clear();
        lowestFirstOffset = Long.MAX_VALUE;
    }

    void rename(SegmentFiles files, String suffix) throws IOException {
        files.rename(reading, writing, suffix);
    }

    void close() {
        reading.close();
        writing.close();
    }

    /** Never opens the file again, because another one may take its name. */
    void abandon() {
        reading.abandon();
        writing.abandon();
    }

    private static void encode(AbortedTransaction row, ByteBuffer into) {
        into.putShort(VERSION).putLong(row.producerId());
        into.putLong(row.firstOffset()).putLong(row.lastOffset()).putLong(row.lastStableOffset());
    }

    private static AbortedTransaction decode(ByteBuffer rows) {
        rows.getShort();
        return new AbortedTransaction(rows.getLong(), rows.getLong(), rows.getLong(), rows.getLong());
    }
}
