package barnabas.management.emptying;

import java.util.List;

/** The responses on deleted records. Renaming a component renames a JSON field, and breaks clients. */
final class EmptyingViews {
    private EmptyingViews() {}

    /** The partitions that had something to delete. With {@code dryRun}, nothing was deleted. */
    record Emptied(String topic, String topicId, boolean dryRun, List<DeletedOffsets> partitions) {}

    /** The offsets from {@code from} on and below {@code before}. */
    record DeletedOffsets(int partition, long from, long before) {}
}
