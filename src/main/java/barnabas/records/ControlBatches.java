package barnabas.records;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.KRaftVersionRecord;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Reads the control batches of a partition's log, and creates those that name the voters (rule L3) and those that end
 * transactions. The former have the format of KRaft (KIP-595, KIP-853), the latter that of KIP-98.
 */
public final class ControlBatches {
    /** The kinds of control batches. */
    public enum Kind {
        LEADER_CHANGE,
        VOTERS,
        /** The marker that ends a transaction, an empty batch, or something that a newer version has written. */
        OTHER
    }

    /**
     * A replica that votes.
     *
     * @param directoryId id of the data directory that stores its votes (rule M1)
     */
    public record Voter(int brokerId, Uuid directoryId) {}

    /**
     * The marker that ends a transaction in one partition.
     *
     * @param commit whether the transaction was committed
     * @param coordinatorEpoch the leader epoch of the coordinator's partition of {@code __transaction_state} (rule X9)
     */
    public record EndMarker(boolean commit, int coordinatorEpoch) {}

    private static final int BATCH_BYTES = 512;
    private static final int VOTER_BYTES = 64;

    private ControlBatches() {}

    /** Creates the batch that names the voters from here on (rule L3). It takes one offset. */
    public static ByteBuffer voters(long baseOffset, int leaderEpoch, long timestamp, List<Voter> voters) {
        VotersRecord message = new VotersRecord()
                .setVersion(ControlRecordUtils.KRAFT_VOTERS_CURRENT_VERSION)
                .setVoters(voters.stream().map(ControlBatches::message).toList());
        ByteBuffer space = ByteBuffer.allocate(BATCH_BYTES + VOTER_BYTES * voters.size());
        return MemoryRecords.withVotersRecord(baseOffset, timestamp, leaderEpoch, space, message)
                .buffer();
    }

    /** Creates the first batch that names the voters of a mirrored partition (rule Y17). */
    public static ByteBuffer promotion(long baseOffset, int leaderEpoch, long timestamp, List<Voter> voters) {
        ByteBuffer batch = voters(baseOffset, leaderEpoch, timestamp, voters);
        BatchHeader.stampProducer(
                batch, batch.position(), BatchHeader.PROMOTION_PRODUCER_ID, (short) -1, BatchHeader.NO_SEQUENCE);
        return batch;
    }

    /** Creates the marker with which a promotion aborts a transaction of the source (rule Y17). */
    public static ByteBuffer abortMarker(
            long baseOffset, int leaderEpoch, long timestamp, long producerId, short producerEpoch) {
        // No coordinator of this cluster knows the transaction, so any coordinator epoch will do.
        ByteBuffer batch = endMarker(timestamp, producerId, producerEpoch, new EndMarker(false, 0));
        BatchHeader.stampOffset(batch, batch.position(), baseOffset);
        BatchHeader.stampEpoch(batch, batch.position(), leaderEpoch);
        return batch;
    }

    private static VotersRecord.Voter message(Voter voter) {
        return new VotersRecord.Voter()
                .setVoterId(voter.brokerId())
                .setVoterDirectoryId(voter.directoryId())
                .setEndpoints(new VotersRecord.EndpointCollection())
                .setKRaftVersionFeature(new VotersRecord.KRaftVersionFeature()
                        .setMaxSupportedVersion(KRaftVersionRecord.HIGHEST_SUPPORTED_VERSION));
    }

    /**
     * The kind of the control batch at the buffer's position. Throws the same exceptions as
     * {@link RecordBatches#records}.
     */
    public static Kind kind(ByteBuffer batch) {
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        if (header.isTransactional() || header.recordCount() == 0) {
            return Kind.OTHER;
        }
        return switch (type(firstRecord(batch))) {
            case LEADER_CHANGE -> Kind.LEADER_CHANGE;
            case KRAFT_VOTERS -> Kind.VOTERS;
            default -> Kind.OTHER;
        };
    }

    /** Reads the voters from the batch at the buffer's position, which {@link #voters} has created. */
    public static List<Voter> readVoters(ByteBuffer batch) {
        ByteBuffer value = firstRecord(batch).value();
        if (value == null) {
            throw new CorruptBatchException("a voters batch has no value");
        }
        return ControlRecordUtils.deserializeVotersRecord(value.duplicate()).voters().stream()
                .map(voter -> new Voter(voter.voterId(), voter.voterDirectoryId()))
                .toList();
    }

    /** Creates the batch that ends a producer's transaction. It takes one offset, which the log assigns. */
    public static ByteBuffer endMarker(long timestamp, long producerId, short producerEpoch, EndMarker marker) {
        ControlRecordType type = marker.commit() ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return MemoryRecords.withEndTransactionMarker(
                        0,
                        timestamp,
                        BatchHeader.NO_EPOCH,
                        producerId,
                        producerEpoch,
                        new EndTransactionMarker(type, marker.coordinatorEpoch()))
                .buffer();
    }

    /**
     * Reads the marker from the batch at the buffer's position. Null if the batch does not end a transaction. That
     * includes a control batch that compaction has emptied, which has no meaning (rule X36).
     */
    public static @Nullable EndMarker readEndMarker(ByteBuffer batch) {
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        if (!header.isEndMarker() || header.recordCount() == 0) {
            return null;
        }
        LogRecord record = firstRecord(batch);
        ControlRecordType type = type(record);
        ByteBuffer value = record.value();
        if (type != ControlRecordType.COMMIT && type != ControlRecordType.ABORT) {
            return null;
        }
        if (value == null || value.remaining() < Short.BYTES + Integer.BYTES) {
            throw new CorruptBatchException("a marker has no coordinator epoch");
        }
        return new EndMarker(type == ControlRecordType.COMMIT, value.getInt(value.position() + Short.BYTES));
    }

    private static LogRecord firstRecord(ByteBuffer batch) {
        List<LogRecord> records = RecordBatches.records(batch);
        if (records.isEmpty()) {
            throw new CorruptBatchException("a control batch has no record");
        }
        return records.get(0);
    }

    private static ControlRecordType type(LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null) {
            throw new CorruptBatchException("a control record has no key");
        }
        return ControlRecordType.parse(key.duplicate());
    }
}
