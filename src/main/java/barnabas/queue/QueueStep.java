package barnabas.queue;

import barnabas.model.ShareState;
import java.util.ArrayList;
import java.util.List;

/**
 * What the caller of {@link Deliveries} has to do, in this order. For each open, save, batch of letters, scan and
 * read, it calls the method of {@link Deliveries} that takes the result, exactly once.
 *
 * @param settled for the metrics
 * @param notices for the events
 */
public record QueueStep(
        List<Dropped> dropped,
        List<Open> opens,
        List<Save> saves,
        List<Letters> letters,
        List<Scan> scans,
        List<Read> reads,
        List<ShareResponse> responses,
        List<Redelivery> redeliveries,
        List<Settled> settled,
        List<Notice> notices) {

    /**
     * Dead records without letters, ascending. Their event comes BEFORE the save that finishes them (rule Q40).
     *
     * @param kept whether they are failed records now, which can be sent back
     */
    public record Dropped(SharePartitionRef partition, List<DeadRecord> records, boolean kept) {}

    /**
     * An OPEN for the coordinator (rule Q11).
     *
     * @param offset where the share partition begins if it has no state
     * @param fromTimeMs if this is not negative, it begins at the first record from this time on, if there is one
     */
    public record Open(SharePartitionRef partition, long offset, long fromTimeMs) {}

    /** A SAVE for the coordinator (rule Q18). */
    public record Save(SharePartitionRef partition, ShareState state) {}

    /** Dead letters to write (rule Q30). */
    public record Letters(SharePartitionRef partition, List<DeadRecord> records, QueueSettings settings) {}

    /** The answer to {@link Deliveries#redeliver}. */
    public record Redelivery(long ticket, Redelivered result) {}

    public record Settled(SharePartitionRef partition, Settlement how, long records) {}

    /** Something that operators must learn of. */
    public record Notice(SharePartitionRef partition, Kind kind, String cause) {
        public enum Kind {
            RECORDS_EXPIRED,
            PARTITION_FULL,
            DEAD_LETTERS_BLOCKED
        }
    }

    static QueueStep empty() {
        return new QueueStep(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }
}
