package barnabas.simulation.queue;

import java.util.Arrays;

/** Reports what the model finds. */
final class Invariants {
    private Invariants() {}

    /** @param finding begins with the invariant or rule that is broken */
    static void require(boolean holds, String finding, Object... subjects) {
        if (!holds) {
            throw new AssertionError(finding + " " + Arrays.toString(subjects));
        }
    }
}
