package barnabas.schema;

import barnabas.schema.Decision.Respond;
import barnabas.schema.Decision.Store;
import barnabas.schema.SchemaRequest.DeleteConfig;
import barnabas.schema.SchemaRequest.DeleteMode;
import barnabas.schema.SchemaRequest.SetConfig;
import barnabas.schema.SchemaRequest.SetMode;
import barnabas.schema.SchemaResponse.FoundSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Decides on changes of the compatibility level, of {@code normalize} and of the mode. */
record SettingsChanges(SchemaState state, Capacity capacity) {
    Decision setConfig(SetConfig request) {
        EffectiveSettings before = state.settings(request.subject());
        SubjectSettings own = before.own();
        SubjectSettings changed = new SubjectSettings(
                request.level() == null ? own.level() : request.level(),
                request.normalize() == null ? own.normalize() : request.normalize(),
                own.mode());
        if (!request.mayAlter() && request.alters(before)) {
            throw SchemaError.NOT_PERMITTED.because(
                    "The user may not change the settings of '" + request.subject() + "'.");
        }
        before.requireWritable(request.subject());
        return store(request.subject(), changed, List.of());
    }

    Decision deleteConfig(DeleteConfig request) {
        String subject = request.subject();
        EffectiveSettings before = state.settings(subject);
        before.requireWritable(subject);
        if (before.own().level() == null && before.own().normalize() == null) {
            requireGlobal(subject, "compatibility level");
        }
        return store(subject, new SubjectSettings(null, null, before.own().mode()), List.of());
    }

    Decision setMode(SetMode request) {
        String subject = request.subject();
        EffectiveSettings before = state.settings(subject);
        boolean beginsImport = request.mode() == Mode.IMPORT && before.mode() != Mode.IMPORT;
        if (beginsImport && !request.force() && hasLiveVersions(subject)) {
            throw SchemaError.FORBIDDEN_BY_MODE.because(
                    "An import can begin only without live versions, or with force=true.");
        }
        return store(
                subject,
                new SubjectSettings(before.own().level(), before.own().normalize(), request.mode()),
                request.highestId() > state.highestId()
                        ? List.of(new SchemaRecord.HighestId(request.highestId()))
                        : List.of());
    }

    Decision deleteMode(DeleteMode request) {
        SubjectSettings own = state.settings(request.subject()).own();
        if (own.mode() == null) {
            requireGlobal(request.subject(), "mode");
        }
        return store(request.subject(), new SubjectSettings(own.level(), own.normalize(), null), List.of());
    }

    private boolean hasLiveVersions(String subject) {
        Set<String> subjects = subject.equals(SubjectSettings.GLOBAL) ? state.subjectsFrom("") : Set.of(subject);
        return subjects.stream()
                .anyMatch(each ->
                        state.newestFirst(each, Visibility.LIVE).findAny().isPresent());
    }

    /** The global settings always have a value, which is the default if nobody has set one. */
    private static void requireGlobal(String subject, String missing) {
        if (!subject.equals(SubjectSettings.GLOBAL)) {
            throw SchemaError.UNKNOWN_SUBJECT.because(
                    "The subject '" + subject + "' has no " + missing + " of its own.");
        }
    }

    private Decision store(String subject, SubjectSettings changed, List<SchemaRecord> others) {
        EffectiveSettings before = state.settings(subject);
        List<SchemaRecord> records = new ArrayList<>(others);
        if (!changed.equals(before.own())) {
            if (before.own().equals(SubjectSettings.NONE) && !subject.equals(SubjectSettings.GLOBAL)) {
                capacity.requireRoom(SchemaState.bytesOfEntry(subject));
            }
            records.add(new SchemaRecord.OfSettings(subject, changed.equals(SubjectSettings.NONE) ? null : changed));
        }
        FoundSettings response = new FoundSettings(before);
        return records.isEmpty() ? new Respond(response) : new Store(records, response);
    }
}
