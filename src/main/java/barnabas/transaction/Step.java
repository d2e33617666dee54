package barnabas.transaction;

import barnabas.model.CoordinatorStep;
import java.util.List;

/**
 * What the coordinator has to do after one input to {@link Transactions}: first send the answers, then append the
 * writes, then send the markers. It reports the result of each write to {@link Transactions#committed} or
 * {@link Transactions#failed}, and the result of each marker to {@link Transactions#onMarkerResult}.
 */
public record Step(List<Answer> answers, List<Write> writes, List<End> ends, List<Notice> notices)
        implements CoordinatorStep<Object, Write> {
    static final Step NOTHING = new Step(List.of(), List.of(), List.of(), List.of());

    public Step {
        answers = List.copyOf(answers);
        writes = List.copyOf(writes);
        ends = List.copyOf(ends);
        notices = List.copyOf(notices);
    }
}
