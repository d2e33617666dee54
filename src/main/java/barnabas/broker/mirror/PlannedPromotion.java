package barnabas.broker.mirror;

import barnabas.controller.ControllerApi;
import barnabas.metadata.CopyPosition;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.Promotion;
import barnabas.metadata.TopicImage;
import barnabas.metadata.TopicProblem;
import barnabas.mirror.GroupPlan;
import barnabas.mirror.MirrorAccount;
import barnabas.mirror.PromotionCheck;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.TopicPlan;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import barnabas.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** One attempt to promote topics without a loss (rule Y19). Its steps run on any thread, one after the other. */
public final class PlannedPromotion {
    /**
     * How an attempt has ended.
     *
     * @param waitsFor why nothing was promoted. Empty if the topics were promoted, or would be
     * @param notCopied what the operator has to know besides
     * @param failures what has gone wrong after the promotion, which is final all the same
     * @param isUnconfirmed whether the controller was asked for the promotion, and has never answered
     */
    public record Result(List<String> waitsFor, List<String> notCopied, List<String> failures, boolean isUnconfirmed) {}

    private static final Duration BATCHES_WAIT = Duration.ofSeconds(15);
    private static final Duration STORE_WAIT = Duration.ofSeconds(5);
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
    private boolean isUnconfirmed;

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
        if (isDryRun) {
            notCopied.addAll(reports.findings().groupProblems());
        }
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
                        ? failures.add(
                                "it is not known whether the source is still in use: " + SourceAdmin.explain(failure))
                        : waitsFor.add(SourceAdmin.explain(failure)))
                .thenApply(ended -> result());
    }

    private Result result() {
        List<String> besides = new ArrayList<>(new LinkedHashSet<>(notCopied));
        besides.removeAll(Set.copyOf(waitsFor));
        return new Result(List.copyOf(waitsFor), besides, List.copyOf(failures), isUnconfirmed);
    }

    /** The ends come last, because a member of a group may also produce until it leaves. */
    private CompletionStage<Boolean> attempt(SourceAdmin source) {
        CompletionStage<SourceGroups> readGroups = source.groupsInDetail(topicNames()::contains);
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
                    return sync.planGroups(source, groups)
                            .thenCompose(settings -> source.ends(atSource).thenCompose(ends -> {
                                waitsFor.addAll(settings.waitsFor());
                                notCopied.addAll(settings.differences());
                                waitsFor.addAll(check.ofEnds(ends));
                                return isDryRun || !waitsFor.isEmpty()
                                        ? CompletableFuture.completedFuture(noteProblems(plan.problems()))
                                        : copyAndPromote(source, plan, groups, settings);
                            }));
                }));
    }

    private Set<String> topicNames() {
        return check.topics().stream().map(TopicImage::name).collect(Collectors.toSet());
    }

    private boolean noteProblems(List<TopicProblem> problems) {
        return notCopied.addAll(TopicProblem.sentences(problems.stream()
                .filter(problem -> !problem.kind().preventsCopy() && isToBePromoted(problem.topic()))
                .toList()));
    }

    private CompletionStage<Boolean> copyAndPromote(
            SourceAdmin source, TopicPlan plan, SourceGroups groups, GroupPlan settings) {
        return sync.carryOut(plan)
                .thenCompose(problems -> {
                    noteProblems(problems);
                    waitsFor.addAll(PromotionCheck.ofProblems(problems, this::isToBePromoted));
                    return sync.copyOffsets(groups, reports, false);
                })
                .thenCompose(errors -> {
                    errors.forEach((group, error) ->
                            (MirrorSync.hasMoved(error) ? notCopied : waitsFor).add(MirrorSync.explain(group, error)));
                    return sync.carryOut(settings, errors);
                })
                .thenCompose(refusals -> {
                    refusals.forEach(
                            (group, refusal) -> (refusal.error() == Errors.INVALID_CONFIG ? notCopied : waitsFor)
                                    .add(MirrorSync.explain(group, refusal)));
                    return waitsFor.isEmpty() ? storeAccount() : CompletableFuture.completedFuture(false);
                })
                .thenCompose(isStored -> isStored ? promote(source, groups) : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> storeAccount() {
        return sync.ask(sync.parts().account(sync.mirror(), reports).allChanges(this::isToBePromoted))
                .thenApply(outcomes -> {
                    outcomes.stream()
                            .filter(outcome -> !outcome.succeeded())
                            .findFirst()
                            .ifPresent(refusal -> waitsFor.add(
                                    "the controller has not stored the mirror's account (" + refusal.error() + ")"));
                    return waitsFor.isEmpty();
                });
    }

    /** A request that got no answer may be carried out all the same, and a repetition changes nothing. */
    private CompletionStage<Boolean> promote(SourceAdmin source, SourceGroups groups) {
        List<MirrorChange> change = List.of(new MirrorChange.Promote(
                sync.mirror().name(),
                List.copyOf(named),
                new Promotion(false, sync.parts().clock().millis())));
        isUnconfirmed = true;
        return repeat(
                        () -> sync.controller().changeMirrors(change, MirrorSync.CONTROLLER_TIMEOUT),
                        outcomes -> outcomes.get(0).succeeded(),
                        MirrorSync.CONTROLLER_TIMEOUT)
                .thenCompose(outcomes -> {
                    isPromoted = outcomes.get(0).succeeded();
                    isUnconfirmed = !isPromoted;
                    return isPromoted ? finish(source, groups) : CompletableFuture.completedFuture(false);
                });
    }

    /** A round of the supervisor may have stored older offsets meanwhile. From now on, no round does. */
    private CompletionStage<Boolean> finish(SourceAdmin source, SourceGroups groups) {
        return repeat(
                        () -> new MirrorBrokers(sync.parts())
                                .reports(sync.mirror().name()),
                        now -> new PromotionCheck(check.topics(), now.partitions()).areAllPromoted(),
                        BATCHES_WAIT)
                .thenCompose(promoted -> repeat(
                        () -> sync.copyOffsets(groups, reports, true).thenApply(PlannedPromotion::notStored),
                        List::isEmpty,
                        STORE_WAIT))
                .thenCompose(notStored -> {
                    failures.addAll(notStored);
                    return source.ends(check.topics())
                            .thenCompose(ends -> sync.ask(lateEnds(ends)).thenApply(stored -> {
                                if (!stored.stream().allMatch(Outcome::succeeded)) {
                                    failures.add("the mirror's account lacks what follows");
                                }
                                return ends;
                            }))
                            .thenCombine(source.groups(topicNames()::contains), (ends, groupsNow) -> {
                                check.offsetsBeyondReports(ends)
                                        .forEach(offsets -> failures.add(offsets
                                                + " have reached the source meanwhile, and may be missing here"));
                                failures.addAll(groupsNow.failures());
                                return failures.addAll(PromotionCheck.groupsThatWentOn(groups, groupsNow));
                            });
                });
    }

    /** The account has to say that a producer has gone on at the source, also when nobody has kept the command's output. */
    private List<MirrorChange> lateEnds(Map<TopicPartition, Long> ends) {
        if (sync.image().featureLevel() < FeatureLevel.MIRROR_ACCOUNTS) {
            return List.of();
        }
        MirrorAccount account = sync.parts().account(sync.mirror(), reports);
        List<MirrorChange> changes = new ArrayList<>();
        for (TopicImage topic : check.topics()) {
            for (CopyPosition before : account.positions(topic)) {
                long end =
                        ends.getOrDefault(new TopicPartition(topic.name(), before.partition()), CopyPosition.UNKNOWN);
                if (end > before.end()) {
                    CopyPosition late = new CopyPosition(
                            before.partition(),
                            before.end(),
                            before.sourceStart(),
                            end,
                            account.nowMs(),
                            before.levelMs(),
                            List.of());
                    changes.add(new MirrorChange.NotePositions(sync.mirror().name(), topic.id(), List.of(late), true));
                }
            }
        }
        return changes;
    }

    private static List<String> notStored(Map<String, Errors> errors) {
        return errors.entrySet().stream()
                .filter(group -> !MirrorSync.hasMoved(group.getValue()))
                .map(group -> MirrorSync.explain(group.getKey(), group.getValue()))
                .toList();
    }

    private <T> CompletionStage<T> repeat(Supplier<CompletionStage<T>> step, Predicate<T> isDone, Duration atMost) {
        Executor afterPause = CompletableFuture.delayedExecutor(
                POLL_EVERY.toMillis(), TimeUnit.MILLISECONDS, sync.parts().blocking());
        return Stages.repeat(step, isDone, System.nanoTime() + atMost.toNanos(), afterPause);
    }
}
