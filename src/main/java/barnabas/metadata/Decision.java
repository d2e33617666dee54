package barnabas.metadata;

import java.util.List;

/**
 * The decision on a request: the records to commit, in this order, and the answer to send when they are committed.
 * Without records, the answer can be sent at once.
 */
public record Decision<A>(List<MetadataRecord> records, A answer) {
    public Decision {
        records = List.copyOf(records);
    }

    public static <A> Decision<A> withoutRecords(A answer) {
        return new Decision<>(List.of(), answer);
    }
}
