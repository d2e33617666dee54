package barnabas.schema;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has to be found out about the text of a schema. That takes long, so it happens outside of the coordinator's actor
 * (rule R5). All of it is immutable.
 *
 * @param form which text the result has
 * @param comparison null if the schema only has to be recognized. Its names and defaults are not checked then
 * @param lookalikes versions that may have this schema although their digests differ, the newest first (rule R11)
 */
public record Analysis(Resolved schema, Form form, @Nullable Comparison comparison, List<Earlier> lookalikes) {
    public Analysis(Resolved schema, Form form, @Nullable Comparison comparison) {
        this(schema, form, comparison, List.of());
    }

    /** What a list of a comparison takes for each schema in it. The texts belong to the registry's state. */
    private static final int LISTED_SCHEMA_BYTES = 64;

    /** The memory that this analysis holds besides the schema of its request. */
    long listBytes() {
        long compared = comparison == null ? 0 : comparison.accepted().size() + count(comparison.earlier());
        return LISTED_SCHEMA_BYTES * (compared + count(lookalikes));
    }

    private static long count(List<Earlier> versions) {
        return versions.stream()
                .mapToLong(version -> 1L + version.schema().dependencies().size())
                .sum();
    }

    public enum Form {
        AS_SENT,
        CANONICAL,
        NORMAL
    }

    /** A schema with all that it refers to, also indirectly. Each dependency comes after those that it refers to. */
    public record Resolved(Schema schema, List<Dependency> dependencies) {
        public long bytes() {
            return schema.bytes()
                    + dependencies.stream()
                            .mapToLong(dependency -> dependency.schema().bytes())
                            .sum();
        }
    }

    /** A schema, and the name by which another one refers to it. */
    public record Dependency(String name, Schema schema) {}

    /** An earlier version of the subject. */
    public record Earlier(int number, Resolved schema) {}

    /**
     * What a new schema is compared with.
     *
     * @param earlier the newest first
     * @param accepted canonical digests of schemas that are not checked again, because the subject has them
     */
    public record Comparison(Compatibility level, List<Earlier> earlier, Set<String> accepted) {}

    /**
     * The schema in the wanted form. Each incompatibility is a sentence that names the field and the version.
     *
     * @param warnings sentences on the parts with which Barnabas cannot write a record
     * @param sameAs the number of the lookalike that has this schema; null if none has
     */
    public record Result(
            Schema schema,
            Digests digests,
            List<String> incompatibilities,
            List<String> warnings,
            @Nullable Integer sameAs) {}
}
