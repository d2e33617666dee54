package barnabas.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** The response to a {@link SchemaRequest}. The names of the records and of their components travel between brokers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = SchemaResponse.Refused.class, name = "refused"),
    @JsonSubTypes.Type(value = SchemaResponse.NotServing.class, name = "not-serving"),
    @JsonSubTypes.Type(value = SchemaResponse.Interrupted.class, name = "interrupted"),
    @JsonSubTypes.Type(value = SchemaResponse.FoundSchema.class, name = "found-schema"),
    @JsonSubTypes.Type(value = SchemaResponse.FoundVersion.class, name = "found-version"),
    @JsonSubTypes.Type(value = SchemaResponse.FoundSettings.class, name = "found-settings"),
    @JsonSubTypes.Type(value = SchemaResponse.VersionPage.class, name = "version-page"),
    @JsonSubTypes.Type(value = SchemaResponse.EarlierIds.class, name = "earlier-ids"),
    @JsonSubTypes.Type(value = SchemaResponse.Checked.class, name = "checked"),
    @JsonSubTypes.Type(value = SchemaResponse.Registered.class, name = "registered"),
    @JsonSubTypes.Type(value = SchemaResponse.Deleted.class, name = "deleted")
})
public sealed interface SchemaResponse {
    record Refused(SchemaError error, String message) implements SchemaResponse {}

    /** The broker is not the coordinator, or is still loading. It has done nothing. */
    record NotServing() implements SchemaResponse {}

    /** The coordinator could not finish the request. A change may have been made. */
    record Interrupted() implements SchemaResponse {}

    record FoundSchema(int id, Schema schema, int highestId) implements SchemaResponse {}

    /** The ids that this registry has given out by counting, and that no import has confirmed (rule R23). */
    record EarlierIds(List<Integer> ids) implements SchemaResponse {}

    record FoundVersion(Version version, Schema schema) implements SchemaResponse {}

    record FoundSettings(EffectiveSettings settings) implements SchemaResponse {}

    record VersionPage(List<Version> versions, boolean hasMore) implements SchemaResponse {}

    /** Has one sentence for each incompatibility, and none if the schema is compatible. */
    record Checked(List<String> incompatibilities) implements SchemaResponse {}

    /**
     * The version that has the schema. It is not {@code added} if the subject had it before.
     *
     * @param warnings those of {@link Analysis.Result}, for a version that a client has just added
     */
    record Registered(
            Version version,
            Schema schema,
            boolean added,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings)
            implements SchemaResponse {
        public Registered {
            warnings = warnings == null ? List.of() : warnings;
        }

        static Registered before(Version version, Schema schema) {
            return new Registered(version, schema, false, List.of());
        }
    }

    /** The numbers of the deleted versions. */
    record Deleted(List<Integer> versions) implements SchemaResponse {}
}
