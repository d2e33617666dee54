package barnabas.simulation.queue;

import barnabas.model.ShareState;
import barnabas.queue.SavedRecords;
import java.util.List;

/**
 * A state of a share partition that is stored or may get stored, with the model's entries of that moment.
 *
 * @param state with its base
 * @param entries those below the cursor. If there are fewer, as after a reset, the others are finished
 * @param confirmed shared by all states since the last reset
 * @param onCommit tells the leader's model
 */
record Snapshot(ShareState state, List<Entry> entries, Confirmations confirmed, Runnable onCommit) {
    static Snapshot begin(ShareState state) {
        return new Snapshot(state, List.of(), new Confirmations(), () -> {});
    }

    Snapshot withToken(long token) {
        return new Snapshot(state.withToken(token), entries, confirmed, () -> {});
    }

    boolean hasRecordsOf(ShareState other) {
        return state.withToken(0).equals(other.withToken(0));
    }

    SavedRecords records() {
        return SavedRecords.of(state);
    }
}
