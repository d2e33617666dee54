package barnabas.schema;

import barnabas.schema.Decision.Analyse;
import barnabas.schema.Decision.Respond;
import barnabas.schema.Decision.Store;
import barnabas.schema.SchemaRequest.Check;
import barnabas.schema.SchemaRequest.Import;
import barnabas.schema.SchemaRequest.LookUp;
import barnabas.schema.SchemaRequest.Register;
import barnabas.schema.SchemaResponse.Checked;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.SchemaResponse.Registered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the requests that bring a schema. Most are decided twice: first without an analysis, which the decision then
 * asks for, and again with its result.
 */
final class Registrations {
    private final SchemaState state;
    private final Capacity capacity;
    private final References references;
    private final Recognition recognition;
    private final SchemaIds ids;

    Registrations(SchemaState state, Capacity capacity, SchemaIds ids) {
        this.ids = ids;
        this.state = state;
        this.capacity = capacity;
        this.references = new References(state);
        this.recognition = new Recognition(state);
    }

    Decision lookUp(LookUp request, Analysis.@Nullable Result analysed) {
        state.requireSubject(request.subject(), request.visibility());
        // Rule R12: the normal form is tried anyway, so it does not matter whether the client asks for that.
        Schema schema = references.withNumbers(request.schema(), Visibility.ALL);
        Optional<Digests> digests = analysed == null ? recognition.digestsOf(schema) : Optional.of(analysed.digests());
        Optional<Version> found = digests.flatMap(
                        known -> recognition.find(request.subject(), known, request.visibility(), true))
                .or(() -> sameAs(request.subject(), analysed, request.visibility()));
        if (found.isEmpty() && analysed == null) {
            List<Analysis.Earlier> lookalikes =
                    earlier(recognition.lookalikes(request.subject(), schema, request.visibility()));
            if (digests.isEmpty() || !lookalikes.isEmpty()) {
                return new Analyse(new Analysis(references.resolve(schema), Analysis.Form.AS_SENT, null, lookalikes));
            }
        }
        Version version = found.orElseThrow(() -> SchemaError.UNKNOWN_SCHEMA.because(
                "The subject '" + request.subject() + "' has no version with this schema."));
        return new Respond(new FoundVersion(version, schemaOf(version)));
    }

    private Optional<Version> sameAs(String subject, Analysis.@Nullable Result analysed, Visibility visibility) {
        return Optional.ofNullable(analysed)
                .map(Analysis.Result::sameAs)
                .flatMap(number -> state.version(new VersionKey(subject, number), visibility));
    }

    /** Lets later requests with the same text do without an analysis. */
    void remember(Analysis analysis, Analysis.Result result) {
        if (analysis.form() != Analysis.Form.NORMAL) {
            recognition.remember(analysis.schema().schema(), result.digests());
        }
    }

    Decision check(Check request, Analysis.@Nullable Result analysed) {
        if (analysed != null) {
            return new Respond(new Checked(analysed.incompatibilities()));
        }
        String subject = request.subject();
        Integer against = request.against();
        Analysis.Comparison comparison;
        if (against == null) {
            comparison = comparisonOfNewVersion(subject);
        } else {
            VersionKey key = new VersionKey(subject, against);
            Optional<Version> version = state.version(key, Visibility.LIVE);
            // A build checks against the latest version also before the first registration.
            if (version.isEmpty() && against != VersionKey.LATEST) {
                throw SchemaError.UNKNOWN_VERSION.because("There is no " + key.describe() + ".");
            }
            comparison = new Analysis.Comparison(state.settings(subject).level(), earlier(version.stream()), Set.of());
        }
        Schema schema = references.withNumbers(request.schema(), Visibility.LIVE);
        return new Analyse(new Analysis(references.resolve(schema), Analysis.Form.AS_SENT, comparison));
    }

    private Analysis.Comparison comparisonOfNewVersion(String subject) {
        Compatibility level = state.settings(subject).level();
        Stream<Version> live = state.newestFirst(subject, Visibility.LIVE);
        Set<String> accepted = state.newestFirst(subject, Visibility.LIVE)
                .map(version -> state.requireSchema(version.id()).digests().canonical())
                .collect(Collectors.toUnmodifiableSet());
        return new Analysis.Comparison(level, earlier(level.isTransitive() ? live : live.limit(1)), accepted);
    }

    private List<Analysis.Earlier> earlier(Stream<Version> versions) {
        List<Analysis.Earlier> earlier = new ArrayList<>();
        int schemas = 0;
        for (Version version : versions.toList()) {
            Analysis.Resolved resolved = references.resolveStored(schemaOf(version));
            schemas += 1 + resolved.dependencies().size();
            if (schemas > SchemaLimits.COMPARED_SCHEMAS_MAX) {
                throw SchemaLimits.tooMuchToCompare();
            }
            earlier.add(new Analysis.Earlier(version.number(), resolved));
        }
        return earlier;
    }

    /** The response to a registration that changes nothing, if that is known without an analysis. */
    Optional<Registered> alreadyRegistered(Register request) {
        boolean referencesExist = request.schema().references().stream()
                .allMatch(reference ->
                        state.version(reference.target(), Visibility.LIVE).isPresent());
        return referencesExist
                ? recognition
                        .digestsOf(references.withNumbers(request.schema(), Visibility.LIVE))
                        .flatMap(digests -> alreadyRegistered(request, digests))
                : Optional.empty();
    }

    private Optional<Registered> alreadyRegistered(Register request, Digests digests) {
        return recognition
                .find(request.subject(), digests, Visibility.LIVE, normalizes(request))
                .map(version -> Registered.before(version, schemaOf(version)));
    }

    private boolean normalizes(Register request) {
        return request.normalize() || state.settings(request.subject()).normalize();
    }

    Decision register(Register request, Analysis.@Nullable Result analysed) {
        String subject = request.subject();
        Optional<Registered> known = analysed == null
                ? alreadyRegistered(request)
                : alreadyRegistered(request, analysed.digests())
                        .or(() -> sameAs(subject, analysed, Visibility.LIVE)
                                .map(version -> Registered.before(version, schemaOf(version))));
        if (known.isPresent()) {
            return new Respond(known.get());
        }
        if (analysed == null) {
            return new Analyse(new Analysis(
                    references.resolve(references.withNumbers(request.schema(), Visibility.LIVE)),
                    normalizes(request) ? Analysis.Form.NORMAL : Analysis.Form.CANONICAL,
                    comparisonOfNewVersion(subject),
                    earlier(recognition.lookalikes(subject, request.schema(), Visibility.LIVE))));
        }
        requireMayAdd(request);
        if (!analysed.incompatibilities().isEmpty()) {
            throw SchemaError.INCOMPATIBLE.because("The schema is incompatible with an earlier one of the subject '"
                    + subject + "', whose level is " + state.settings(subject).level() + ". "
                    + String.join(" ", analysed.incompatibilities()));
        }
        StoredSchema stored = state.withDigest(analysed.digests().canonical())
                .orElseGet(() -> new StoredSchema(
                        successor(ids.lastTaken(state), "id"), analysed.schema(), analysed.digests(), false));
        return add(subject, nextNumber(subject), stored, analysed.warnings());
    }

    private void requireMayAdd(Register request) {
        if (!request.mayAdd()) {
            throw SchemaError.NOT_PERMITTED.because("The user may not add a version to '" + request.subject() + "'.");
        }
        EffectiveSettings settings = state.settings(request.subject());
        settings.requireWritable(request.subject());
        if (settings.mode() == Mode.IMPORT) {
            throw SchemaError.FORBIDDEN_BY_MODE.because("The subject '" + request.subject()
                    + "' is in the mode IMPORT, in which a registration has to name its id. `barnabas schema import"
                    + " --finish` ends that mode.");
        }
    }

    /** Rule R20. An import can be repeated, so a version that exists with this id and content is no error. */
    Decision importVersion(Import request, Analysis.@Nullable Result analysed) {
        Mode mode = state.settings(request.subject()).mode();
        if (mode != Mode.IMPORT) {
            throw SchemaError.FORBIDDEN_BY_MODE.because(
                    "A registration can name its id only in the mode IMPORT, and the" + " subject '" + request.subject()
                            + "' is in the mode " + mode + ".");
        }
        if (analysed == null) {
            Schema schema = references.withNumbers(request.schema(), Visibility.ALL);
            return new Analyse(new Analysis(references.resolve(schema), Analysis.Form.AS_SENT, null));
        }
        StoredSchema stored = state.schema(request.id());
        // An older release can have computed another digest for the same text, because it has left out unknown options.
        if (stored != null
                && !stored.schema().digest().equals(analysed.schema().digest())
                && !stored.digests().canonical().equals(analysed.digests().canonical())) {
            throw SchemaError.FORBIDDEN_BY_MODE.because("The id " + request.id() + " belongs to another schema.");
        }
        Integer number = request.version();
        Optional<Version> existing = number == null
                ? state.newestFirst(request.subject(), Visibility.LIVE)
                        .filter(version -> version.id() == request.id())
                        .findFirst()
                : state.version(new VersionKey(request.subject(), number), Visibility.ALL);
        StoredSchema imported = stored == null
                ? new StoredSchema(
                        request.id(),
                        analysed.schema(),
                        analysed.digests(),
                        ids.recordsImports().getAsBoolean())
                : new StoredSchema(
                        request.id(),
                        stored.schema(),
                        stored.digests(),
                        stored.imported() || ids.recordsImports().getAsBoolean());
        if (existing.isPresent()) {
            Registered response = importedBefore(existing.get(), request.id());
            return imported.equals(stored)
                    ? new Respond(response)
                    : new Store(List.of(new SchemaRecord.OfSchema(imported.id(), imported)), response);
        }
        return add(request.subject(), number == null ? nextNumber(request.subject()) : number, imported, List.of());
    }

    private Registered importedBefore(Version version, int id) {
        if (version.id() != id) {
            throw SchemaError.FORBIDDEN_BY_MODE.because(
                    "The registry has " + version.key().describe() + " already, with the id " + version.id() + ".");
        }
        return Registered.before(version, schemaOf(version));
    }

    private Store add(String subject, int number, StoredSchema stored, List<String> warnings) {
        boolean isNewSchema = state.schema(stored.id()) == null;
        capacity.requireRoomForVersion(
                SchemaState.bytesOfEntry(subject) + (isNewSchema ? SchemaState.bytesOf(stored.schema()) : 0));
        List<SchemaRecord> records = new ArrayList<>();
        if (stored.id() > state.highestId()) {
            records.add(new SchemaRecord.HighestId(stored.id()));
        }
        if (!stored.equals(state.schema(stored.id()))) {
            records.add(new SchemaRecord.OfSchema(stored.id(), stored));
        }
        Version version = new Version(subject, number, stored.id(), false);
        records.add(SchemaRecord.OfVersion.of(version));
        return new Store(records, new Registered(version, stored.schema(), true, warnings));
    }

    /** Rule R10: the number of a soft-deleted version is not used again. */
    private int nextNumber(String subject) {
        return successor(
                state.versions(subject).isEmpty() ? 0 : state.versions(subject).lastKey(), "version number");
    }

    private static int successor(int number, String kind) {
        if (number == Integer.MAX_VALUE) {
            throw SchemaError.TOO_LARGE.because("An import has used the highest possible " + kind + ".");
        }
        return number + 1;
    }

    private Schema schemaOf(Version version) {
        return state.requireSchema(version.id()).schema();
    }
}
