package barnabas.broker.mirror;

import barnabas.client.net.ClientRuntime;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.SourceTopics;
import barnabas.mirror.TopicSelection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tries the source of a new mirror, so that a mistake fails the creation and not the copy (rule Y22). */
public record SourceCheck(MirrorParts parts) {
    /** The source cannot be mirrored. The message has no secret. */
    public static final class UnusableSourceException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnusableSourceException(String reason) {
            super(reason, null, false, false);
        }
    }

    /** Completes with the topics that the mirror would copy, or fails with an {@link UnusableSourceException}. */
    public CompletionStage<SourceTopics> run(String mirror, TopicSelection selection) {
        return CompletableFuture.supplyAsync(() -> usable(parts.files().read(mirror)), parts.blocking())
                .thenCompose(source -> SourceProbe.run(ClientRuntime.of(parts.system()), source.connection())
                        .thenComposeAsync(
                                fault -> fault.isPresent()
                                        ? CompletableFuture.failedFuture(new UnusableSourceException(fault.get()))
                                        : describe(source, selection),
                                parts.blocking()));
    }

    private static Source.Usable usable(Source source) {
        if (source instanceof Source.Unusable unusable) {
            throw new UnusableSourceException(unusable.reason());
        }
        return (Source.Usable) source;
    }

    private CompletionStage<SourceTopics> describe(Source.Usable source, TopicSelection selection) {
        return SourceAdmin.use(
                        source,
                        parts.blocking(),
                        admin -> admin.describe(selection, Set.of())
                                .thenCombine(admin.groupsInDetail(selection), SourceCheck::withPermittedGroups))
                .exceptionally(failure -> {
                    throw Stages.cause(failure) instanceof UnusableSourceException unusable
                            ? unusable
                            : new UnusableSourceException(SourceAdmin.explain(failure));
                });
    }

    /** A mirror that sees some groups may be meant to see only those. A promotion then says so. */
    private static SourceTopics withPermittedGroups(SourceTopics topics, SourceGroups groups) {
        if (topics.refusals().isEmpty()
                && groups.mayHideGroups()
                && groups.groups().isEmpty()) {
            throw new UnusableSourceException(
                    "it does not allow DESCRIBE on groups, so their offsets cannot be copied");
        }
        return topics;
    }
}
