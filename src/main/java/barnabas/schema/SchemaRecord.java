package barnabas.schema;

import org.jspecify.annotations.Nullable;

/** A record of the registry's topic. Each one stands alone, because compaction leaves any subset of them (rule R3). */
public sealed interface SchemaRecord {
    /** A schema by its id; null if it is gone. */
    record OfSchema(int id, @Nullable StoredSchema stored) implements SchemaRecord {}

    /** A version; null if it is deleted permanently. */
    record OfVersion(VersionKey key, @Nullable Version version) implements SchemaRecord {
        static OfVersion of(Version version) {
            return new OfVersion(version.key(), version);
        }
    }

    /** The settings of a subject; null if none is set. */
    record OfSettings(String subject, @Nullable SubjectSettings settings) implements SchemaRecord {}

    /** Rule R4: this record outlasts the schema that had the id. */
    record HighestId(int id) implements SchemaRecord {}
}
