package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import java.util.HashMap;
import java.util.Map;

/** What the consumers of one share partition were told since its last reset, whichever leader has told them. */
final class Confirmations {
    private final Map<Long, Entry> newest = new HashMap<>();

    /** @param acknowledged as the acknowledgement has left it */
    void add(Entry acknowledged) {
        newest.merge(acknowledged.offset, acknowledged, (one, other) -> isBehind(one, other) ? other : one);
    }

    void checkLock(Entry locked) {
        Entry confirmed = newest.get(locked.offset);
        if (confirmed != null && isBehind(locked, confirmed)) {
            require(confirmed.isUnfinished(), "QI1: a record is locked after its end was confirmed", locked, confirmed);
            require(false, "QI4: a delivery count falls below a confirmed one", locked, confirmed);
        }
    }

    private static boolean isBehind(Entry one, Entry other) {
        if (one.life != other.life) {
            return one.life < other.life;
        }
        return one.isUnfinished() && (!other.isUnfinished() || one.attempts < other.attempts);
    }
}
