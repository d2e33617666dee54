package barnabas.schema;

/** Which changes a subject, or the whole registry, accepts. */
public enum Mode {
    READWRITE,
    READONLY,
    /** As the global mode, this also holds for subjects with a mode of their own. */
    READONLY_OVERRIDE,
    /** Registrations name their ids and versions (rule R20). */
    IMPORT
}
