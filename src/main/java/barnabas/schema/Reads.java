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
        return switch (request) {
            case GetSchema get -> found(state.requireSchema(get.id()));
            case GetSchemaByGuid get ->
                found(state.withGuid(get.guid())
                        .orElseThrow(() -> SchemaError.UNKNOWN_SCHEMA.because(
                                "There is no schema with the GUID " + get.guid() + ".")));
            case GetVersion get -> {
                Version version = state.requireVersion(get.key(), get.visibility());
                yield new FoundVersion(
                        version, state.requireSchema(version.id()).schema());
            }
            case GetSettings get -> new FoundSettings(state.settings(get.subject()));
            case SchemaRequest.GetEarlierIds _ -> new SchemaResponse.EarlierIds(state.earlierIds());
            case ListByPrefix list -> page(byPrefix(list), list.after());
            case ListOfSubject list -> {
                state.requireSubject(
                        list.subject(), list.visibility() == Visibility.LIVE ? Visibility.LIVE : Visibility.ALL);
                yield page(
                        state.versions(list.subject()).values().stream().filter(list.visibility()::shows),
                        list.after());
            }
            case ListOfSchema list -> {
                state.requireSchema(list.id());
                yield page(state.versionsOf(list.id()).filter(list.visibility()::shows), list.after());
            }
            case ListWithEqualSchema list ->
                page(state.versionsWithSchemaLike(list.id()).sorted(Comparator.comparing(Version::key)), list.after());
            case ListConfigured list ->
                page(
                        state.configuredSubjects().stream().map(subject -> new Version(subject, 0, 0, false)),
                        list.after());
            case ListReferrers list -> {
                VersionKey key =
                        state.requireVersion(list.key(), Visibility.ALL).key();
                yield page(
                        state.referrers(key).filter(Visibility.LIVE::shows).sorted(Comparator.comparing(Version::key)),
                        list.after());
            }
        };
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
