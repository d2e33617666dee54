package barnabas.broker.mirror;

import barnabas.mirror.Findings;
import barnabas.mirror.GroupPlan;
import barnabas.mirror.MirrorAccount;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.TopicPlan;
import barnabas.model.Outcome;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * One round of a mirror's supervisor: it copies topics, settings and offsets, and stores the account (rules Y14 to Y16, Y25,
 * Y26). Its steps run on any thread, one after the other.
 */
final class MirrorRound {
    /** @param gone see {@link TopicPlan#gone} */
    record Result(Findings findings, Set<Uuid> gone) {}

    private final MirrorSync sync;
    private final MirrorBrokers brokers;
    private Findings findings;
    private Set<Uuid> gone = Set.of();

    /** @param last what stays as the last known figures if the source does not answer */
    MirrorRound(MirrorSync sync, Findings last) {
        this.sync = sync;
        this.brokers = new MirrorBrokers(sync.parts());
        this.findings = last;
    }

    /** Never fails. */
    CompletionStage<Result> run(CompletionStage<SourceAdmin> opened, Set<Uuid> goneBefore) {
        return opened.thenCompose(source -> sync.plan(source, goneBefore).thenCompose(plan -> copy(source, plan)))
                .handle((done, failure) -> failure == null ? findings : findings.failed(SourceAdmin.explain(failure)))
                .thenCompose(this::store);
    }

    /** Ends the round without asking the source. */
    CompletionStage<Result> fail(String reason) {
        return store(findings.failed(reason));
    }

    private CompletionStage<?> copy(SourceAdmin source, TopicPlan plan) {
        return sync.carryOut(plan)
                .thenCompose(problems -> {
                    gone = Set.copyOf(plan.gone().keySet());
                    findings = findings.withProblems(problems);
                    return brokers.reports(sync.mirror().name());
                })
                .thenCompose(reports ->
                        lookAtEnds(source, plan, reports).thenCompose(seen -> copyGroups(source, plan, reports)));
    }

    /** The ends and offsets in a topic that the source has replaced are positions in another log. */
    private CompletionStage<?> lookAtEnds(SourceAdmin source, TopicPlan plan, MirrorReports reports) {
        MirrorAccount account = sync.parts().account(sync.mirror(), reports);
        Map<TopicPartition, Uuid> unseen = new HashMap<>();
        sync.mirrored().values().stream()
                .filter(topic -> plan.followed().contains(topic.name()))
                .forEach(topic -> account.unseenByLeaders(topic)
                        .forEach(number -> unseen.put(new TopicPartition(topic.name(), number), topic.id())));
        return source.look(unseen, account.nowMs()).thenAccept(ends -> findings = findings.withEnds(ends));
    }

    private CompletionStage<?> copyGroups(SourceAdmin source, TopicPlan plan, MirrorReports reports) {
        long begunMs = sync.parts().clock().millis();
        return source.groups(plan.followed()::contains)
                .thenCompose(groups -> sync.copyOffsets(groups, reports, false)
                        .thenCompose(errors -> sync.planGroups(source, groups)
                                .thenCompose(settings -> sync.carryOut(settings, errors)
                                        .thenAccept(refusals ->
                                                onGroupsCopied(groups, errors, settings, refusals, begunMs)))));
    }

    private void onGroupsCopied(
            SourceGroups groups,
            Map<String, Errors> errors,
            GroupPlan settings,
            Map<String, Outcome> refusals,
            long begunMs) {
        List<String> notCopied = new ArrayList<>(groups.failures());
        errors.forEach((group, error) -> notCopied.add(MirrorSync.explain(group, error)));
        notCopied.addAll(settings.waitsFor());
        notCopied.addAll(settings.differences());
        refusals.forEach((group, refusal) -> notCopied.add(MirrorSync.explain(group, refusal)));
        boolean hasCopiedAll =
                groups.failures().isEmpty() && errors.values().stream().allMatch(MirrorSync::hasMoved);
        findings = new Findings(
                null,
                findings.problems(),
                groups.groups().size(),
                notCopied,
                hasCopiedAll ? begunMs : findings.groupsCopiedMs(),
                begunMs,
                findings.ends());
    }

    /** What the controller does not store now is due in the next round again. */
    private CompletionStage<Result> store(Findings found) {
        return brokers.reports(sync.mirror().name())
                .thenComposeAsync(
                        reports -> sync.ask(sync.parts()
                                .account(sync.mirror(), reports.with(found))
                                .dueChanges()),
                        sync.parts().blocking())
                .handle((outcomes, failure) -> new Result(found, gone));
    }
}
