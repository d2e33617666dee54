package barnabas.queue;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The available records that nothing keeps from being locked. */
final class ReadyRecords {
    private final TreeSet<Run> runs = new TreeSet<>(Run.BY_OFFSET);
    private long count;

    void add(Run run) {
        runs.add(run);
        count += run.size();
    }

    void remove(Run run) {
        runs.remove(run);
        count -= run.size();
    }

    long count() {
        return count;
    }

    @Nullable Run first() {
        return runs.isEmpty() ? null : runs.first();
    }
}
