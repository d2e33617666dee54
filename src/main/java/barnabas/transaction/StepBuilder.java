package barnabas.transaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a {@link Step} while an input is handled. */
final class StepBuilder {
    private final List<Answer> answers = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<End> ends = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();

    void answer(long ticket, @Nullable Object response) {
        answers.add(new Answer(ticket, response));
    }

    void write(Write write) {
        writes.add(write);
    }

    void addMarker(End end) {
        ends.add(end);
    }

    void report(Notice notice) {
        notices.add(notice);
    }

    Step step() {
        return answers.isEmpty() && writes.isEmpty() && ends.isEmpty() && notices.isEmpty()
                ? Step.NOTHING
                : new Step(answers, writes, ends, notices);
    }
}
