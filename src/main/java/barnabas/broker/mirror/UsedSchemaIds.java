package barnabas.broker.mirror;

import barnabas.format.SchemaPrefix;
import barnabas.metadata.CopyPosition;
import barnabas.records.CorruptBatchException;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the {@link EarlierSchemaIds} in the records of one partition. It opens no batch in a cluster without such ids. */
final class UsedSchemaIds {
    /** Until the registry has answered, each id may be one of them. */
    private static final int CANDIDATES_MAX = 1000;

    private final Set<Integer> found = new HashSet<>();

    /** @param earlier empty if they are not known yet */
    void scan(List<ByteBuffer> batches, Optional<Set<Integer>> earlier) {
        earlier.ifPresent(found::retainAll);
        if (earlier.isPresent() && found.size() >= Math.min(earlier.get().size(), CopyPosition.SCHEMA_IDS_MAX)) {
            return;
        }
        for (ByteBuffer batch : batches) {
            try {
                RecordBatches.forEachRecord(
                        batch,
                        0,
                        record -> SchemaPrefix.forEachId(record, id -> {
                            if (found.size() < CANDIDATES_MAX
                                    && earlier.map(ids -> ids.contains(id)).orElse(id > 0)) {
                                found.add(id);
                            }
                        }));
            } catch (CorruptBatchException unreadable) {
                // The copy keeps the source's bytes (rule Y7), and nobody decodes a record that cannot be read.
            }
        }
    }

    List<Integer> among(Optional<Set<Integer>> earlier) {
        return found.stream()
                .filter(earlier.orElse(Set.of())::contains)
                .sorted()
                .limit(CopyPosition.SCHEMA_IDS_MAX)
                .toList();
    }
}
