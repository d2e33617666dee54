package barnabas.log.producer;

import barnabas.log.file.Crc;
import barnabas.log.file.DurableFiles;
import barnabas.model.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file {@code checkpoint} in a log's folder, which contains a {@link Checkpoint}. If it is missing or damaged, the
 * state is rebuilt from the headers of all batches. Integers are big-endian.
 *
 * <pre>
 *   crc32c of all that follows (4) | version (2) | epoch (4) | end offset (8) | sequence number (8)
 *   | producers (4) | { producer id (8) | epoch (2) | last timestamp (8)
 *                       | start of the open transaction (8) | coordinator epoch (4)      [since version 3]
 *                       | batches (1)
 *                       | { last offset (8) | timestamp (8) | last sequence (4) | offset delta (4) } ... } ...
 *   | membership changes (4) | { offset (8) } ...
 * </pre>
 *
 * <p>Version 3 is written only if a producer has used transactions (rule X24), which exist only from feature level 2 on. So an
 * older broker can read the file as long as the cluster is at level 1.
 *
 * <p>{@link #read}, {@link #write} and {@link #delete} block.
 */
public final class CheckpointFile {
    static final String NAME = "checkpoint";

    private static final short WITHOUT_TRANSACTIONS = 2;
    private static final short VERSION = 3;
    private static final int FIXED = 4 + 2 + 4 + 8 + 8 + 4 + 4;
    private static final long BYTES_MAX = 256L << 20;

    private CheckpointFile() {}

    /** Replaces the log's checkpoint. Returns when the new one is on disk. */
    public static void write(Path logFolder, Checkpoint checkpoint) throws IOException {
        DurableFiles.replace(logFolder.resolve(NAME), encode(checkpoint));
    }

    /**
     * Must be called BEFORE the log is truncated below the checkpoint, because the checkpoint does not describe what is
     * written there afterwards.
     */
    public static void delete(Path logFolder) throws IOException {
        if (Files.deleteIfExists(logFolder.resolve(NAME))) {
            DurableFiles.syncFolder(logFolder);
        }
    }

    /** Reads the log's checkpoint. Empty if there is none, or if it is damaged. */
    public static Optional<Checkpoint> read(Path logFolder) throws IOException {
        Path file = logFolder.resolve(NAME);
        if (!DurableFiles.exists(file) || Files.size(file) > BYTES_MAX || Files.size(file) < FIXED) {
            return Optional.empty();
        }
        return parse(ByteBuffer.wrap(Files.readAllBytes(file)));
    }

    /** Decodes the result of {@link #encode}. Empty if it is damaged or of another version. */
    public static Optional<Checkpoint> parse(ByteBuffer content) {
        if (content.remaining() < FIXED || content.getInt() != Crc.of(content, content.position(), content.limit())) {
            return Optional.empty();
        }
        short version = content.getShort();
        return version == VERSION || version == WITHOUT_TRANSACTIONS
                ? Optional.of(decode(content, version == VERSION))
                : Optional.empty();
    }

    /** The content of the file. A reset also sends it on the replication links (rule M6). */
    public static ByteBuffer encode(Checkpoint checkpoint) {
        Map<Long, ProducerEntry> producers = checkpoint.producers().producers();
        boolean withTransactions = producers.values().stream().anyMatch(ProducerEntry::isTransactional);
        int size = FIXED + Long.BYTES * checkpoint.voterOffsets().size();
        for (ProducerEntry producer : producers.values()) {
            size += Long.BYTES + producer.encodedSize(withTransactions);
        }
        ByteBuffer content = ByteBuffer.allocate(size);
        content.putInt(0).putShort(withTransactions ? VERSION : WITHOUT_TRANSACTIONS);
        content.putInt(checkpoint.position().epoch());
        content.putLong(checkpoint.endOffset()).putLong(checkpoint.sequenceNr());
        content.putInt(producers.size());
        producers.forEach((id, producer) -> producer.encode(content.putLong(id), withTransactions));
        content.putInt(checkpoint.voterOffsets().size());
        checkpoint.voterOffsets().forEach(content::putLong);
        content.putInt(0, Crc.of(content, Integer.BYTES, content.position()));
        return content.flip();
    }

    private static Checkpoint decode(ByteBuffer content, boolean withTransactions) {
        Position position = new Position(content.getInt(), content.getLong());
        long sequenceNr = content.getLong();
        int producerCount = content.getInt();
        Map<Long, ProducerEntry> producers = new LinkedHashMap<>();
        for (int i = 0; i < producerCount; i++) {
            long id = content.getLong();
            producers.put(id, ProducerEntry.decode(content, withTransactions));
        }
        List<Long> voterOffsets = new ArrayList<>();
        for (int left = content.getInt(); left > 0; left--) {
            voterOffsets.add(content.getLong());
        }
        return new Checkpoint(position, sequenceNr, new ProducerStates.Snapshot(producers), voterOffsets);
    }
}
