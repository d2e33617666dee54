package barnabas.schema;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings that hold for a subject: its own, else the global ones, else the defaults. */
public record EffectiveSettings(SubjectSettings own, SubjectSettings global) {
    public Compatibility level() {
        return first(own.level(), global.level(), Compatibility.BACKWARD);
    }

    public boolean normalize() {
        return first(own.normalize(), global.normalize(), false);
    }

    public Mode mode() {
        return global.mode() == Mode.READONLY_OVERRIDE
                ? Mode.READONLY_OVERRIDE
                : first(own.mode(), global.mode(), Mode.READWRITE);
    }

    /** Throws if the mode forbids all changes. */
    void requireWritable(String subject) {
        if (mode() == Mode.READONLY || mode() == Mode.READONLY_OVERRIDE) {
            throw SchemaError.FORBIDDEN_BY_MODE.because(
                    (subject.equals(SubjectSettings.GLOBAL) ? "The registry" : "The subject '" + subject + "'")
                            + " is in the mode " + mode() + ".");
        }
    }

    private static <T> T first(@Nullable T own, @Nullable T global, T byDefault) {
        return own != null ? own : Objects.requireNonNullElse(global, byDefault);
    }
}
