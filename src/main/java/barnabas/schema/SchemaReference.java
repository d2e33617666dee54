package barnabas.schema;

/**
 * Another schema that a schema uses.
 *
 * @param name by which the schema's text names the other one
 * @param version in a request, this can be {@link VersionKey#LATEST}
 */
public record SchemaReference(String name, String subject, int version) {
    public VersionKey target() {
        return new VersionKey(subject, version);
    }
}
