package barnabas.schema;

import org.jspecify.annotations.Nullable;

/** The settings of one subject, or the global ones. Null means that a setting is not set at this place. */
public record SubjectSettings(
        @Nullable Compatibility level,
        @Nullable Boolean normalize,
        @Nullable Mode mode) {
    /** Takes the place of a subject's name for the global settings. No subject has this name. */
    public static final String GLOBAL = "";

    static final SubjectSettings NONE = new SubjectSettings(null, null, null);
}
