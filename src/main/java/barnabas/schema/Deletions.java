package barnabas.schema;

import barnabas.schema.Decision.Store;
import barnabas.schema.SchemaRequest.DeleteSubject;
import barnabas.schema.SchemaRequest.DeleteVersion;
import barnabas.schema.SchemaResponse.Deleted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;

/** Decides on the deletion of versions and subjects, which has two steps (rule R10). */
record Deletions(SchemaState state) {
    /** What the records for one version take in a batch, besides the subject's name in the key and in the value. */
    private static final int RECORD_OVERHEAD_BYTES = 96;

    Decision deleteSubject(DeleteSubject request) {
        String subject = request.subject();
        state.requireSubject(subject, Visibility.ALL);
        List<Version> live = state.versions(subject).values().stream()
                .filter(Visibility.LIVE::shows)
                .toList();
        if (request.permanent() && !live.isEmpty()) {
            throw SchemaError.SUBJECT_IS_NOT_DELETED.because(
                    "The subject '" + subject + "' has to be soft-deleted before it can be deleted permanently.");
        }
        if (!request.permanent() && live.isEmpty()) {
            throw SchemaError.SUBJECT_IS_DELETED.because(
                    "The subject '" + subject + "' is soft-deleted already. Add permanent=true to delete it for good.");
        }
        List<Version> versions =
                request.permanent() ? List.copyOf(state.versions(subject).values()) : live;
        List<SchemaRecord> records = delete(subject, versions, request.permanent());
        // A later subject with this name begins with the global settings.
        SubjectSettings own = state.settings(subject).own();
        if (request.permanent() && !own.equals(SubjectSettings.NONE)) {
            records.add(new SchemaRecord.OfSettings(subject, null));
        }
        return new Store(
                records, new Deleted(versions.stream().map(Version::number).toList()));
    }

    Decision deleteVersion(DeleteVersion request) {
        VersionKey key = request.key();
        Version version =
                state.version(key, Visibility.LIVE).orElseGet(() -> state.requireVersion(key, Visibility.ALL));
        if (request.permanent() && !version.deleted()) {
            throw SchemaError.VERSION_IS_NOT_DELETED.because(
                    "Soft-delete " + version.key().describe() + " before you delete it permanently.");
        }
        if (!request.permanent() && version.deleted()) {
            throw SchemaError.VERSION_IS_DELETED.because("The registry has soft-deleted "
                    + version.key().describe() + " already. Add permanent=true to delete it for good.");
        }
        return new Store(
                delete(key.subject(), List.of(version), request.permanent()), new Deleted(List.of(version.number())));
    }

    private List<SchemaRecord> delete(String subject, List<Version> versions, boolean permanent) {
        state.settings(subject).requireWritable(subject);
        if (versions.size() * (RECORD_OVERHEAD_BYTES + 2L * Utils.utf8Length(subject))
                > SchemaLimits.CHANGE_BYTES_MAX) {
            throw SchemaError.TOO_LARGE.because("The subject '" + subject + "' has too many versions for one deletion:"
                    + " delete some of them one by one first.");
        }
        Set<Version> going = Set.copyOf(versions);
        versions.forEach(version -> requireUnreferenced(version, going, permanent));
        List<SchemaRecord> records = new ArrayList<>();
        for (Version version : versions) {
            records.add(new SchemaRecord.OfVersion(
                    version.key(), permanent ? null : new Version(subject, version.number(), version.id(), true)));
        }
        if (permanent) {
            versions.stream()
                    .map(Version::id)
                    .distinct()
                    .filter(id -> state.versionsOf(id).allMatch(going::contains))
                    .forEach(id -> records.add(new SchemaRecord.OfSchema(id, null)));
        }
        return records;
    }

    /** The refusal names an id and no subject, because the user may not be allowed to know of that subject. */
    private void requireUnreferenced(Version version, Set<Version> going, boolean permanent) {
        Optional<Version> referrer = state.referrers(version.key())
                .filter(other -> (permanent || !other.deleted()) && !going.contains(other))
                .findFirst();
        if (referrer.isPresent()) {
            throw SchemaError.IS_REFERENCED.because("The schema with the id "
                    + referrer.get().id() + " has a reference to "
                    + version.key().describe() + ": delete its versions "
                    + (permanent ? "permanently " : "") + "first.");
        }
    }
}
