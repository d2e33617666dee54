package barnabas.schema;

import barnabas.schema.SchemaRequest.GetSchema;
import barnabas.schema.SchemaRequest.GetSchemaByGuid;
import barnabas.schema.SchemaRequest.GetSettings;
import barnabas.schema.SchemaRequest.GetVersion;
import barnabas.schema.SchemaRequest.ListByPrefix;
import barnabas.schema.SchemaRequest.ListConfigured;
import barnabas.schema.SchemaRequest.ListOfSchema;
import barnabas.schema.SchemaRequest.ListOfSubject;
import barnabas.schema.SchemaRequest.ListReferrers;
import barnabas.schema.SchemaRequest.ListWithEqualSchema;
import barnabas.schema.SchemaResponse.FoundSchema;
import barnabas.schema.SchemaResponse.FoundSettings;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.SchemaResponse.VersionPage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers the requests that need only the stored state. */
record Reads(SchemaState state) {
    /** With the longest names, a page still fits into one message between brokers. */
    static final int PAGE_VERSIONS = 1000;

    SchemaResponse answer(SchemaRequest.Read request) {
        if (request instanceof GetSchema get) {
            return found(state.requireSchema(get.id()));
        } else if (request instanceof GetSchemaByGuid get) {
            return found(state.withGuid(get.guid())
                    .orElseThrow(() -> SchemaError.UNKNOWN_SCHEMA.because(
                            "There is no schema with the GUID " + get.guid() + ".")));
        } else if (request instanceof GetVersion get) {
            Version version = state.requireVersion(get.key(), get.visibility());
            return new FoundVersion(version, state.requireSchema(version.id()).schema());
        } else if (request instanceof GetSettings get) {
            return new FoundSettings(state.settings(get.subject()));
        } else if (request instanceof ListByPrefix list) {
            return page(byPrefix(list), list.after());
        } else if (request instanceof ListOfSubject list) {
            state.requireSubject(
                    list.subject(), list.visibility() == Visibility.LIVE ? Visibility.LIVE : Visibility.ALL);
            return page(
                    state.versions(list.subject()).values().stream().filter(list.visibility()::shows), list.after());
        } else if (request instanceof ListOfSchema list) {
            state.requireSchema(list.id());
            return page(state.versionsOf(list.id()).filter(list.visibility()::shows), list.after());
        } else if (request instanceof ListWithEqualSchema list) {
            return page(
                    state.versionsWithSchemaLike(list.id()).sorted(Comparator.comparing(Version::key)), list.after());
        } else if (request instanceof ListConfigured list) {
            return page(
                    state.configuredSubjects().stream().map(subject -> new Version(subject, 0, 0, false)),
                    list.after());
        } else if (request instanceof ListReferrers list) {
            VersionKey key = state.requireVersion(list.key(), Visibility.ALL).key();
            return page(
                    state.referrers(key).filter(Visibility.LIVE::shows).sorted(Comparator.comparing(Version::key)),
                    list.after());
        }
        throw new IllegalArgumentException(
                "unknown request=" + request.getClass().getName());
    }

    private FoundSchema found(StoredSchema stored) {
        return new FoundSchema(stored.id(), stored.schema(), state.highestId());
    }

    private Stream<Version> byPrefix(ListByPrefix list) {
        String first = Collections.max(List.of(list.prefix(), list.after().subject()));
        Stream<String> subjects =
                state.subjectsFrom(first).stream().takeWhile(subject -> subject.startsWith(list.prefix()));
        if (list.latestOnly()) {
            // A subject must not appear again if it has got a new version since the last page.
            return subjects.filter(subject -> !subject.equals(list.after().subject()))
                    .flatMap(subject -> latest(subject).stream())
                    .filter(list.visibility()::shows);
        }
        return subjects.flatMap(subject -> state.versions(subject).values().stream())
                .filter(list.visibility()::shows);
    }

    /** The newest live version, or else the newest soft-deleted one. */
    private Optional<Version> latest(String subject) {
        VersionKey key = new VersionKey(subject, VersionKey.LATEST);
        return state.version(key, Visibility.LIVE).or(() -> state.version(key, Visibility.ALL));
    }

    private static VersionPage page(Stream<Version> sorted, VersionKey after) {
        List<Version> versions = sorted.filter(version -> version.key().compareTo(after) > 0)
                .limit(PAGE_VERSIONS + 1)
                .toList();
        boolean hasMore = versions.size() > PAGE_VERSIONS;
        return new VersionPage(hasMore ? List.copyOf(versions.subList(0, PAGE_VERSIONS)) : versions, hasMore);
    }
}
