package barnabas.management.doctor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response with the findings. Renaming a component renames a JSON field, and breaks clients. */
public final class DoctorViews {

    private DoctorViews() {}

    /** {@code broker} has made the checks. {@code healthy} is false if one has found a problem. */
    record Findings(int broker, long timeMs, boolean healthy, List<Finding> findings) {}

    /**
     * The result of one check. One that could not be made is not {@code ok}, and has no {@code advice}. A note is
     * {@code ok}, and has one.
     */
    public record Finding(
            String what,
            boolean ok,
            boolean checked,
            String found,
            @Nullable String advice) {}
}
