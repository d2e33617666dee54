package barnabas.schema;

/** Which versions a request sees. */
public enum Visibility {
    LIVE,
    ALL,
    ONLY_DELETED;

    boolean shows(Version version) {
        return this == ALL || version.deleted() == (this == ONLY_DELETED);
    }
}
