package barnabas.management.schemas;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import barnabas.broker.schema.RegistryApi;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse.VersionPage;
import barnabas.schema.Version;
import barnabas.schema.VersionKey;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads lists of versions from the coordinator, one page at a time. */
record VersionLists(RegistryApi registry) {
    /**
     * Completes when the first page is there, so that its error can still be the status of the response.
     *
     * @param pageAfter creates the request for the page that begins behind a version
     */
    CompletionStage<Source<Version, NotUsed>> read(Function<VersionKey, SchemaRequest> pageAfter) {
        return registry.read(pageAfter.apply(VersionKey.START), VersionPage.class)
                .thenApply(first -> {
                    Source<VersionPage, NotUsed> further = Source.unfoldAsync(first, last -> next(last, pageAfter));
                    return Source.single(first).concatLazy(further).mapConcat(VersionPage::versions);
                });
    }

    private CompletionStage<Optional<Pair<VersionPage, VersionPage>>> next(
            VersionPage last, Function<VersionKey, SchemaRequest> pageAfter) {
        if (!last.hasMore()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        VersionKey after = last.versions().getLast().key();
        return registry.read(pageAfter.apply(after), VersionPage.class)
                .thenApply(page -> Optional.of(Pair.create(page, page)));
    }

    /** The same, without the subjects that the user may not see. */
    CompletionStage<Source<Version, NotUsed>> readVisible(Call call, Function<VersionKey, SchemaRequest> pageAfter) {
        return read(pageAfter)
                .thenApply(versions -> versions.filter(version -> call.acls().maySee(version.subject())));
    }

    /** Leaves out what has come before. */
    static <T> Source<T, NotUsed> distinct(Source<T, NotUsed> items) {
        return items.statefulMapConcat(() -> {
            Set<T> seen = new HashSet<>();
            return item -> seen.add(item) ? List.of(item) : List.<T>of();
        });
    }
}
