package barnabas.group;

import barnabas.model.CoordinatorStep;
import java.util.ArrayList;
import java.util.List;

/**
 * What the coordinator has to do after one input to {@link Groups}: first send the answers, then append the writes. It
 * reports the result of each write to {@link Groups#committed} or {@link Groups#failed}. {@code rebalances} are the
 * completed ones, which become events.
 */
public record Step(List<Answer> answers, List<Write> writes, List<Rebalanced> rebalances)
        implements CoordinatorStep<Object, Write> {
    /** A group has completed a rebalance. */
    public record Rebalanced(String group, Rebalance rebalance) {}

    static final Step NOTHING = new Step(List.of(), List.of(), List.of());

    public Step {
        answers = List.copyOf(answers);
        writes = List.copyOf(writes);
        rebalances = List.copyOf(rebalances);
    }

    Step and(Step next) {
        if (isNothing()) {
            return next;
        } else if (next.isNothing()) {
            return this;
        }
        List<Answer> allAnswers = new ArrayList<>(answers);
        allAnswers.addAll(next.answers);
        List<Write> allWrites = new ArrayList<>(writes);
        allWrites.addAll(next.writes);
        List<Rebalanced> allRebalances = new ArrayList<>(rebalances);
        allRebalances.addAll(next.rebalances);
        return new Step(allAnswers, allWrites, allRebalances);
    }

    private boolean isNothing() {
        return answers.isEmpty() && writes.isEmpty() && rebalances.isEmpty();
    }
}
