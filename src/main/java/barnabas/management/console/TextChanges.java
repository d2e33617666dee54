package barnabas.management.console;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines of a text, together with those that an earlier text had in their place. Public for the templates.
 *
 * @param isTooLong whether the texts were not compared
 */
public record TextChanges(List<Line> lines, boolean isTooLong) {
    /** The time of a comparison grows with the square of the lines. */
    static final int LINES_MAX = 5000;

    /** Its kind is "same", "added" or "removed". */
    public record Line(String kind, String text) {}

    static TextChanges between(String earlier, String text) {
        if (earlier.lines().count() > LINES_MAX || text.lines().count() > LINES_MAX) {
            return new TextChanges(List.of(new Line("same", text)), true);
        }
        List<Line> lines = new ArrayList<>();
        for (AbstractDelta<String> delta : DiffUtils.diff(
                        earlier.lines().toList(), text.lines().toList(), new MyersDiffWithLinearSpace<>(), null, true)
                .getDeltas()) {
            if (delta.getType() == DeltaType.EQUAL) {
                delta.getTarget().getLines().forEach(line -> lines.add(new Line("same", line)));
            } else {
                delta.getSource().getLines().forEach(line -> lines.add(new Line("removed", line)));
                delta.getTarget().getLines().forEach(line -> lines.add(new Line("added", line)));
            }
        }
        return new TextChanges(lines, false);
    }

    public boolean isEmpty() {
        return lines.stream().allMatch(line -> line.kind().equals("same"));
    }
}
