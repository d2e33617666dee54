package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Lines;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks for {@code barnabas verify} that each partition returns its lines unchanged and in order. Line {@code i} of
 * the file was sent to partition {@code i % partitions}. The file is read once for each partition, while the records
 * arrive, so it can have any size.
 */
final class ExpectedLines implements Closeable {
    private static final int SHOWN_BYTES = 40;

    private final List<Lines> ofPartition = new ArrayList<>();
    private long seen;

    ExpectedLines(InputFile input, int partitions) throws IOException {
        for (int partition = 0; partition < partitions; partition++) {
            Lines lines = input.open();
            ofPartition.add(lines);
            skip(lines, partition);
        }
    }

    /**
     * Compares the next record of a partition with the expected line.
     *
     * @throws CommandFailure if they differ
     */
    void verifyNext(int partition, long offset, byte @Nullable [] value) throws IOException {
        Lines lines = ofPartition.get(partition);
        byte[] line = lines.next();
        String place = "Partition " + partition + ", offset " + offset + " has ";
        if (line == null) {
            throw CommandFailure.failed(
                    place + shown(value) + ", but every line sent there had already arrived: a record is duplicated.");
        }
        if (!Arrays.equals(line, value)) {
            throw CommandFailure.failed(
                    place + shown(value) + " instead of line " + lines.count() + ", which is " + shown(line) + ".");
        }
        skip(lines, ofPartition.size() - 1);
        seen++;
    }

    /** Number of lines that have arrived. */
    long seen() {
        return seen;
    }

    @Override
    public void close() throws IOException {
        for (Lines lines : ofPartition) {
            lines.close();
        }
    }

    private static void skip(Lines lines, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            lines.next();
        }
    }

    /** Bytes for an error message: printable ASCII characters as they are, all others as dots. */
    private static String shown(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "no value";
        }
        String text = new String(bytes, 0, Math.min(bytes.length, SHOWN_BYTES), StandardCharsets.ISO_8859_1)
                .replaceAll("[^ -~]", ".");
        return "'" + text + (bytes.length > SHOWN_BYTES ? "...' (" + bytes.length + " bytes)" : "'");
    }
}
