package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.group.GroupRecord;
import barnabas.group.ShareStateRecord;
import barnabas.group.Write;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Judges what the coordinator commits: each state follows from the one before, or from a reset (rule Q7). */
final class StoreModel {
    private final Simulation simulation;
    private final Map<TopicIdPartition, Snapshot> stored = new HashMap<>();

    /** By token: the state that its OPEN has committed, and its saves by their sequence numbers. */
    private final Map<Long, Snapshot> opened = new HashMap<>();

    private final Map<Long, SortedMap<Long, Snapshot>> saves = new HashMap<>();

    StoreModel(Simulation simulation) {
        this.simulation = simulation;
    }

    void sent(Snapshot save) {
        savesOf(save.state().token()).put(save.state().sequence(), save);
    }

    private SortedMap<Long, Snapshot> savesOf(long token) {
        return saves.computeIfAbsent(token, unknown -> new TreeMap<>());
    }

    /** What a leader begins with that has got this answer to OPEN. */
    Snapshot opened(ShareState answer) {
        Snapshot snapshot = opened.get(answer.token());
        require(
                snapshot != null && snapshot.state().equals(answer),
                "Q11: a leader begins with a state that is not committed",
                answer);
        return Objects.requireNonNull(snapshot);
    }

    Map<TopicIdPartition, ShareState> states() {
        Map<TopicIdPartition, ShareState> states = new HashMap<>();
        stored.forEach((key, snapshot) -> states.put(key, snapshot.state()));
        return states;
    }

    void committed(Write write) {
        ByteBuffer base = null;
        for (GroupRecord record : write.records()) {
            if (record instanceof ShareStateRecord.Base next) {
                base = next.ranges();
            } else if (record instanceof ShareStateRecord.Head head) {
                ShareState state = head.state();
                if (state == null) {
                    stored.remove(head.partition());
                } else {
                    Snapshot before = write.exclusive() ? null : stored.get(head.partition());
                    stored.put(head.partition(), next(before, state.withBase(base)));
                }
                base = null;
            }
        }
    }

    private Snapshot next(@Nullable Snapshot before, ShareState written) {
        if (written.sequence() > 0) {
            require(
                    before != null && before.state().token() == written.token(),
                    "QI7: a fenced leader has saved",
                    written);
            return save(Objects.requireNonNull(before), written);
        }
        require(before != null || written.unfinished() == 0, "QI7: a deleted state has come back", written);
        Snapshot next = before == null
                ? Snapshot.begin(written)
                : sourceOf(before, written).withToken(written.token());
        opened.put(written.token(), next);
        return next;
    }

    private Snapshot save(Snapshot before, ShareState written) {
        require(written.sequence() > before.state().sequence(), "QI7: an older save replaces a newer one", written);
        Snapshot save = Objects.requireNonNull(savesOf(written.token()).get(written.sequence()));
        require(save.state().equals(before.state().after(written)), "QI7: a head is stored with another base", written);
        save.onCommit().run();
        return save;
    }

    /** OPEN writes the stored state again, or that of a later save which was under way and has failed. */
    private Snapshot sourceOf(Snapshot before, ShareState written) {
        if (before.hasRecordsOf(written)) {
            return before;
        }
        simulation.count(Situation.OPEN_STORES_A_FAILED_SAVE);
        return savesOf(before.state().token()).tailMap(before.state().sequence()).values().stream()
                .filter(save -> save.hasRecordsOf(written))
                .findFirst()
                .orElseThrow(() -> new AssertionError("QI7: OPEN replaces " + before.state() + " by " + written));
    }
}
