package barnabas.broker.mirror;

import barnabas.controller.ControllerApi;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.PromotionCheck;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.TopicPlan;
import barnabas.mirror.TopicProblem;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** One attempt to promote topics without a loss (rule Y19). Its steps run on any thread, one after the other. */
public final class PlannedPromotion {
    /**
     * @param waitsFor why nothing was promoted. Empty if the topics were promoted, or would be
     * @param notCopied what the operator has to know besides
     * @param failures what has gone wrong after the promotion, which is final all the same
     */
    public record Result(List<String> waitsFor, List<String> notCopied, List<String> failures) {}

    private static final Duration BATCHES_WAIT = Duration.ofSeconds(15);
    private static final Duration POLL_EVERY = Duration.ofMillis(50);

    private final MirrorSync sync;
    private final Set<String> named;
    private final boolean isDryRun;
    private final MirrorReports reports;
    private final PromotionCheck check;
    private final List<String> waitsFor = new ArrayList<>();
    private final List<String> notCopied = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private boolean isPromoted;

    /**
     * @param named empty for all topics
     * @param reports what the brokers have said a moment ago
     */
    public PlannedPromotion(
            MirrorParts parts,
            ControllerApi controller,
            MirrorImage mirror,
            Set<String> named,
            boolean isDryRun,
            MirrorReports reports) {
        this.sync = new MirrorSync(parts, controller, parts.cluster().image(), mirror);
        this.named = named;
        this.isDryRun = isDryRun;
        this.reports = reports;
        this.check = new PromotionCheck(
                sync.mirrored().values().stream()
                        .filter(topic -> isToBePromoted(topic.name()))
                        .toList(),
                reports.partitions());
    }

    private boolean isToBePromoted(String topic) {
        return named.isEmpty() || named.contains(topic);
    }

    /** Must be called only once. The stage never fails. */
    public CompletionStage<Result> run() {
        waitsFor.addAll(check.ofCopies());
        boolean isDone = check.topics().isEmpty() && (sync.mirror().promoted() || !named.isEmpty());
        // The command asks several times a second, so the source is left alone while its producers are seen at work.
        if (isDone || (!waitsFor.isEmpty() && !isDryRun)) {
            return CompletableFuture.completedFuture(result());
        }
        MirrorParts parts = sync.parts();
        return CompletableFuture.supplyAsync(
                        () -> parts.files().read(sync.mirror().name()), parts.blocking())
                .thenCompose(source -> source instanceof Source.Unusable unusable
                        ? CompletableFuture.completedFuture(waitsFor.add(unusable.reason()))
                        : SourceAdmin.use((Source.Usable) source, parts.blocking(), this::attempt))
                .exceptionally(failure -> isPromoted
                        ? failures.add("it is not known whether the source has got further records: "
                                + SourceAdmin.explain(failure))
                        : waitsFor.add(SourceAdmin.explain(failure)))
                .thenApply(ended -> result());
    }

    private Result result() {
        return new Result(List.copyOf(waitsFor), List.copyOf(notCopied), List.copyOf(failures));
    }

    /** The ends come last, because a member of a group may also produce until it leaves. */
    private CompletionStage<Boolean> attempt(SourceAdmin source) {
        Set<String> topics = check.topics().stream().map(TopicImage::name).collect(Collectors.toSet());
        CompletionStage<SourceGroups> readGroups = source.groupsInDetail(topics::contains);
        return sync.plan(source, Set.of())
                .thenCompose(plan -> readGroups.thenCompose(groups -> {
                    waitsFor.addAll(PromotionCheck.ofTopics(plan, this::isToBePromoted));
                    waitsFor.addAll(PromotionCheck.ofGroups(groups));
                    if (groups.mayHideGroups()) {
                        notCopied.add("the offsets of groups that the source does not allow the mirror to describe");
                    }
                    List<TopicImage> atSource = check.topics().stream()
                            .filter(topic -> plan.followed().contains(topic.name()))
                            .toList();
                    return source.ends(atSource).thenCompose(ends -> {
                        waitsFor.addAll(check.ofEnds(ends));
                        return isDryRun || !waitsFor.isEmpty()
                                ? CompletableFuture.completedFuture(noteProblems(plan.problems()))
                                : copyAndPromote(source, plan, groups);
                    });
                }));
    }

    private boolean noteProblems(List<TopicProblem> problems) {
        return notCopied.addAll(problems.stream()
                .filter(problem -> problem.kind() == TopicProblem.Kind.SETTING && isToBePromoted(problem.topic()))
                .map(problem -> problem.topic() + ": " + problem.reason())
                .toList());
    }

    private CompletionStage<Boolean> copyAndPromote(SourceAdmin source, TopicPlan plan, SourceGroups groups) {
        return sync.carryOut(plan)
                .thenCompose(problems -> {
                    noteProblems(problems);
                    waitsFor.addAll(PromotionCheck.ofProblems(problems, this::isToBePromoted));
                    return sync.copyOffsets(groups, reports, true);
                })
                .thenCompose(errors -> {
                    errors.forEach((group, error) ->
                            (hasMoved(error) ? notCopied : waitsFor).add(MirrorSync.explain(group, error)));
                    return waitsFor.isEmpty() ? promote(source, groups) : CompletableFuture.completedFuture(false);
                });
    }

    /** Whether the group is at work here already, so that waiting would not help. */
    private static boolean hasMoved(Errors error) {
        return error == Errors.NON_EMPTY_GROUP || error == Errors.GROUP_ID_NOT_FOUND;
    }

    private CompletionStage<Boolean> promote(SourceAdmin source, SourceGroups groups) {
        MirrorChange change = new MirrorChange.Promote(sync.mirror().name(), List.copyOf(named));
        return sync.controller()
                .changeMirrors(List.of(change), MirrorSync.CONTROLLER_TIMEOUT)
                .thenCompose(outcomes -> {
                    Outcome outcome = outcomes.get(0);
                    if (!outcome.succeeded()) {
                        return CompletableFuture.completedFuture(
                                waitsFor.add("the controller has not confirmed the promotion: "
                                        + Objects.requireNonNullElse(
                                                outcome.message(),
                                                outcome.error().message())));
                    }
                    isPromoted = true;
                    // A round of the supervisor may have stored older offsets meanwhile. From now on, no round does.
                    return awaitBatches(System.nanoTime() + BATCHES_WAIT.toNanos())
                            .thenCompose(committed -> sync.copyOffsets(groups, reports, true))
                            .thenCompose(errors -> source.ends(check.topics()))
                            .thenApply(ends -> failures.addAll(check.offsetsBeyondReports(ends).stream()
                                    .map(offsets ->
                                            offsets + " have reached the source meanwhile, and may be missing here")
                                    .toList()));
                });
    }

    /** Completes with false at the deadline. */
    private CompletionStage<Boolean> awaitBatches(long deadlineNanos) {
        return new MirrorBrokers(sync.parts()).reports(sync.mirror().name()).thenCompose(now -> {
            boolean areCommitted = new PromotionCheck(check.topics(), now.partitions()).areAllPromoted();
            if (areCommitted || System.nanoTime() - deadlineNanos >= 0) {
                return CompletableFuture.completedFuture(areCommitted);
            }
            Executor later = CompletableFuture.delayedExecutor(
                    POLL_EVERY.toMillis(), TimeUnit.MILLISECONDS, sync.parts().blocking());
            return CompletableFuture.completedFuture(deadlineNanos).thenComposeAsync(this::awaitBatches, later);
        });
    }
}
