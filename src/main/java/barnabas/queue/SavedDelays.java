package barnabas.queue;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a save says about the delayed records (rule Q26).
 *
 * @param mark the last record that has left the heap; null if none has since the heap was empty
 * @param intervals ascending
 */
public record SavedDelays(long count, @Nullable DueTime mark, List<OffsetRange> intervals) {
    static final SavedDelays NONE = new SavedDelays(0, null, List.of());
}
