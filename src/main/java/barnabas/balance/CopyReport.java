package barnabas.balance;

import barnabas.model.TopicIdPartition;
import java.util.Map;

/** What one broker has of the replicas that move to it (rule W15). */
public record CopyReport(Map<TopicIdPartition, Copy> copies) {
    /** The offset shows progress also while retention keeps the size the same. */
    public record Copy(long bytes, long endOffset) {
        public static final Copy NOT_OPEN = new Copy(0, -1);
    }
}
