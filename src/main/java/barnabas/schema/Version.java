package barnabas.schema;

/**
 * One version of a subject.
 *
 * @param id the id of its schema
 * @param deleted whether it is soft-deleted (rule R10)
 */
public record Version(String subject, int number, int id, boolean deleted) {
    public VersionKey key() {
        return new VersionKey(subject, number);
    }
}
