package barnabas.records;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Collects the invalid records of a produced batch, so that the response can name them (KIP-467). The broker refuses
 * the whole batch, and the producer can send its other records again.
 */
final class BadRecords {
    /** Limit of the records that a response names, so that it stays small. */
    static final int NAMED_MAX = 10_000;

    static final BadRecords NONE = new BadRecords(Verdict.OK);

    private final Verdict first;
    private final List<Integer> indexes = new ArrayList<>();

    private BadRecords(Verdict first) {
        this.first = first;
    }

    boolean isEmpty() {
        return first.isOk();
    }

    /** @param why returns the reason; called for the first record only, because one reason stands for all */
    BadRecords add(int index, IntFunction<Verdict> why) {
        BadRecords bad = isEmpty() ? new BadRecords(why.apply(index)) : this;
        bad.add(index);
        return bad;
    }

    /** A record can arrive here twice in a row, for two reasons. It is named once. */
    private void add(int index) {
        boolean known = !indexes.isEmpty() && indexes.getLast() == index;
        if (!known && indexes.size() <= NAMED_MAX) {
            indexes.add(index);
        }
    }

    Verdict verdict() {
        return new Verdict(first.error(), first.message(), indexes.size() > NAMED_MAX ? List.of() : indexes);
    }
}
