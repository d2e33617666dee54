package barnabas.schema;

import barnabas.model.CoordinatorRequest;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A request to the registry's coordinator. The names of the records and of their components travel between brokers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = SchemaRequest.GetSchema.class, name = "get-schema"),
    @JsonSubTypes.Type(value = SchemaRequest.GetSchemaByGuid.class, name = "get-schema-by-guid"),
    @JsonSubTypes.Type(value = SchemaRequest.GetVersion.class, name = "get-version"),
    @JsonSubTypes.Type(value = SchemaRequest.GetSettings.class, name = "get-settings"),
    @JsonSubTypes.Type(value = SchemaRequest.ListByPrefix.class, name = "list-by-prefix"),
    @JsonSubTypes.Type(value = SchemaRequest.ListOfSubject.class, name = "list-of-subject"),
    @JsonSubTypes.Type(value = SchemaRequest.ListOfSchema.class, name = "list-of-schema"),
    @JsonSubTypes.Type(value = SchemaRequest.ListWithEqualSchema.class, name = "list-with-equal-schema"),
    @JsonSubTypes.Type(value = SchemaRequest.ListConfigured.class, name = "list-configured"),
    @JsonSubTypes.Type(value = SchemaRequest.ListReferrers.class, name = "list-referrers"),
    @JsonSubTypes.Type(value = SchemaRequest.LookUp.class, name = "look-up"),
    @JsonSubTypes.Type(value = SchemaRequest.Check.class, name = "check"),
    @JsonSubTypes.Type(value = SchemaRequest.GetEarlierIds.class, name = "get-earlier-ids"),
    @JsonSubTypes.Type(value = SchemaRequest.Register.class, name = "register"),
    @JsonSubTypes.Type(value = SchemaRequest.Import.class, name = "import"),
    @JsonSubTypes.Type(value = SchemaRequest.DeleteSubject.class, name = "delete-subject"),
    @JsonSubTypes.Type(value = SchemaRequest.DeleteVersion.class, name = "delete-version"),
    @JsonSubTypes.Type(value = SchemaRequest.SetConfig.class, name = "set-config"),
    @JsonSubTypes.Type(value = SchemaRequest.DeleteConfig.class, name = "delete-config"),
    @JsonSubTypes.Type(value = SchemaRequest.SetMode.class, name = "set-mode"),
    @JsonSubTypes.Type(value = SchemaRequest.DeleteMode.class, name = "delete-mode")
})
public sealed interface SchemaRequest extends CoordinatorRequest<SchemaResponse> {
    @Override
    default SchemaResponse refused(Errors error) {
        return error == Errors.UNKNOWN_SERVER_ERROR
                ? new SchemaResponse.Refused(
                        SchemaError.INTERNAL, "The change cannot be stored. The broker's log says why.")
                : new SchemaResponse.Interrupted();
    }

    @Override
    default boolean onlyReads() {
        return !(this instanceof Change);
    }

    /** Whether a second attempt gets a correct answer, even if the first one was carried out. */
    default boolean repeatable() {
        return true;
    }

    /** A request that is answered from the stored state alone. */
    sealed interface Read extends SchemaRequest {}

    /** A request that brings a schema. */
    sealed interface WithSchema extends SchemaRequest {
        String subject();

        Schema schema();
    }

    /** A request that may write. Changes are made one at a time (rule R5). */
    sealed interface Change extends SchemaRequest {}

    /** A second attempt would find nothing, or would delete what was registered meanwhile. */
    sealed interface Deletion extends Change {
        @Override
        default boolean repeatable() {
            return false;
        }
    }

    // These are answered with FoundSchema, FoundVersion and FoundSettings.

    record GetSchema(int id) implements Read {}

    record GetSchemaByGuid(UUID guid) implements Read {}

    record GetVersion(VersionKey key, Visibility visibility) implements Read {}

    record GetSettings(String subject) implements Read {}

    /** The response is EarlierIds. It needs {@link barnabas.model.FeatureLevel#IMPORTED_SCHEMAS}. */
    record GetEarlierIds() implements Read {}

    // Lists are answered with a VersionPage, which begins behind the version `after`.

    /** With {@code latestOnly}, each subject shows one version. That is a deleted one only if all its versions are. */
    record ListByPrefix(String prefix, Visibility visibility, boolean latestOnly, VersionKey after) implements Read {}

    record ListOfSubject(String subject, Visibility visibility, VersionKey after) implements Read {}

    record ListOfSchema(int id, Visibility visibility, VersionKey after) implements Read {}

    /** All versions that have this schema, also under another id (rule R20). */
    record ListWithEqualSchema(int id, VersionKey after) implements Read {}

    /** The subjects that have settings of their own, whether or not they have versions. Each is listed as its version 0. */
    record ListConfigured(VersionKey after) implements Read {}

    /** The live versions whose schemas refer to a version. */
    record ListReferrers(VersionKey key, VersionKey after) implements Read {}

    /** Finds the version of a subject that has a schema. The response is FoundVersion. */
    record LookUp(String subject, Schema schema, Visibility visibility) implements WithSchema {}

    /**
     * The response is Checked.
     *
     * @param against the one version to compare with; null for those that a registration would be compared with
     */
    record Check(String subject, Schema schema, @Nullable Integer against) implements WithSchema {}

    /**
     * The response is Registered.
     *
     * @param mayAdd whether the user may add a version, and not only register what the subject has (rule R19)
     */
    record Register(String subject, Schema schema, boolean normalize, boolean mayAdd) implements WithSchema, Change {}

    /**
     * A registration that names its id (rule R20). The response is Registered.
     *
     * @param version null for the next one
     */
    record Import(
            String subject, Schema schema, int id, @Nullable Integer version) implements WithSchema, Change {}

    // These are answered with Deleted.

    record DeleteSubject(String subject, boolean permanent) implements Deletion {}

    record DeleteVersion(VersionKey key, boolean permanent) implements Deletion {}

    // These are answered with the FoundSettings from before the change.

    /**
     * A null leaves a setting as it is.
     *
     * @param mayAlter whether the user may change what holds for the subject, and not only confirm it (rule R19)
     */
    record SetConfig(
            String subject,
            @Nullable Compatibility level,
            @Nullable Boolean normalize,
            boolean mayAlter) implements Change {
        /** Whether something else holds for the subject after this request. */
        public boolean alters(EffectiveSettings before) {
            return (level != null && level != before.level()) || (normalize != null && normalize != before.normalize());
        }
    }

    record DeleteConfig(String subject) implements Deletion {}

    /**
     * Sets the mode of a subject, or the global one.
     *
     * @param force whether an import may begin although there are versions
     * @param highestId later schemas get ids above this one
     */
    record SetMode(String subject, Mode mode, boolean force, int highestId) implements Change {}

    record DeleteMode(String subject) implements Deletion {}
}
