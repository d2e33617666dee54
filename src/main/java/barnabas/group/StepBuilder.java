package barnabas.group;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a {@link Step} while an input is handled. */
final class StepBuilder {
    private final List<Answer> answers = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<Step.Rebalanced> rebalances = new ArrayList<>();

    void answer(long ticket, Object response) {
        answers.add(new Answer(ticket, response));
    }

    void write(Write write) {
        writes.add(write);
    }

    /** Adds a rebalance that has just ended. Null if there is none. */
    void rebalanced(String group, @Nullable Rebalance rebalance) {
        if (rebalance != null) {
            rebalances.add(new Step.Rebalanced(group, rebalance));
        }
    }

    Step step() {
        return answers.isEmpty() && writes.isEmpty() && rebalances.isEmpty()
                ? Step.NOTHING
                : new Step(answers, writes, rebalances);
    }
}
