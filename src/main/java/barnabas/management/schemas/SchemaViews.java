package barnabas.management.schemas;

import barnabas.schema.Compatibility;
import barnabas.schema.Mode;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses of {@code /api/schemas}. Renaming a component renames a JSON field, and breaks clients. */
final class SchemaViews {
    private SchemaViews() {}

    /** {@code next} is the value for the parameter {@code after} that gets the next page; null on the last one. */
    record Subjects(List<SubjectSummary> subjects, @Nullable String next) {}

    /** The latest version of a subject. {@code topic} is null unless there is a topic whose keys or values have this subject. */
    record SubjectSummary(
            String name, int version, int id, @Nullable String topic) {}

    /** {@code versions} has the newest versions that are not soft-deleted, the oldest first. */
    record SubjectDetails(
            String name,
            @Nullable String topic,
            Compatibility level,
            boolean hasOwnLevel,
            Mode mode,
            List<Integer> versions) {}

    record SubjectVersion(int version, int id, SchemaType type, List<SchemaReference> references, String schema) {}
}
