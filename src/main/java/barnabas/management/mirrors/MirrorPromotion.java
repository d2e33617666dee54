package barnabas.management.mirrors;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.mirror.MirrorBrokers;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.MirrorReports;
import barnabas.broker.mirror.PlannedPromotion;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Json;
import barnabas.management.http.Refusal;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.Promotion;
import barnabas.metadata.TopicImage;
import barnabas.mirror.ForcedPromotion;
import barnabas.mirror.MirrorAccount;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Promotes topics of a mirror, by force (rule Y20) or if nothing would be lost (rule Y19). */
record MirrorPromotion(MirrorParts parts, ControllerRequests controller, MirrorImage mirror, PromotionRequest asked) {
    CompletionStage<HttpResponse> promote(HttpRequest request) {
        requireKnownTopics();
        return new MirrorBrokers(parts)
                .reports(mirror.name(), asked.force())
                .thenComposeAsync(
                        reports -> {
                            MirrorDescription before = new MirrorDescription(parts, mirror, reports);
                            CompletionStage<PlannedPromotion.Result> attempt = asked.force()
                                    ? force(request, before.account())
                                    : new PlannedPromotion(
                                                    parts,
                                                    controller.onBehalfOf(request),
                                                    mirror,
                                                    asked.topics(),
                                                    asked.dryRun(),
                                                    reports)
                                            .run();
                            return attempt.thenApplyAsync(
                                    result -> response(before, reports, result), parts.blocking());
                        },
                        parts.blocking());
    }

    private void requireKnownTopics() {
        Set<String> unknown = new TreeSet<>(asked.topics());
        parts.cluster().image().topicsOf(mirror.name()).forEach(topic -> unknown.remove(topic.name()));
        if (!unknown.isEmpty()) {
            throw new Refusal(
                    StatusCodes.NOT_FOUND,
                    "The mirror '" + mirror.name() + "' has no topic '"
                            + unknown.iterator().next() + "'. Nothing was promoted.");
        }
    }

    /** Without the retentions, the promotion would delete records. Without the account, it only says less later on. */
    private CompletionStage<PlannedPromotion.Result> force(HttpRequest request, MirrorAccount account) {
        ForcedPromotion plan = new ForcedPromotion(account, asked::includes, parts.defaults(account.image()));
        if (asked.dryRun()) {
            return CompletableFuture.completedFuture(forced(plan, List.of()));
        }
        MirrorChange promote = new MirrorChange.Promote(
                mirror.name(), List.copyOf(asked.topics()), new Promotion(true, account.nowMs()));
        return ask(request, plan.unlimitedRetentions())
                .thenAccept(outcomes -> outcomes.forEach(ControllerRequests::requireDone))
                .thenCompose(kept -> ask(request, account.allChanges(asked::includes)))
                .thenCompose(ofAccount ->
                        MirrorsApi.change(controller, request, promote).thenApply(done -> forced(plan, ofAccount)));
    }

    private CompletionStage<List<Outcome>> ask(HttpRequest request, List<MirrorChange> changes) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : controller.onBehalfOf(request).changeMirrors(changes, ControllerRequests.TIMEOUT);
    }

    private static PlannedPromotion.Result forced(ForcedPromotion plan, List<Outcome> ofAccount) {
        List<String> notCopied = new ArrayList<>(plan.notCopied());
        if (!ofAccount.stream().allMatch(Outcome::succeeded)) {
            notCopied.add(
                    "the last figures of the partitions are not stored, so the account has older ones: keep this output");
        }
        return new PlannedPromotion.Result(List.of(), notCopied, List.of(), false);
    }

    /** A planned promotion stores what has reached the source meanwhile. A forced one has no newer figures than {@code before}. */
    private MirrorViews.@Nullable PromotionLoss loss(MirrorDescription before, MirrorReports reports) {
        List<TopicImage> copies = before.account().topics().stream()
                .filter(topic -> topic.isMirrored() && asked.includes(topic.name()))
                .toList();
        if (copies.isEmpty()) {
            return null;
        }
        MirrorDescription after = new MirrorDescription(parts, mirror, reports);
        Promotion stored = after.account().promotion(copies.getFirst());
        return stored == null || asked.force()
                ? before.loss(new Promotion(asked.force(), before.account().nowMs()), copies)
                : after.loss(
                        stored,
                        copies.stream()
                                .map(topic -> after.account().image().topic(topic.id()))
                                .filter(Objects::nonNull)
                                .toList());
    }

    private HttpResponse response(MirrorDescription before, MirrorReports reports, PlannedPromotion.Result result) {
        if (result.isUnconfirmed()) {
            throw new Refusal(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    "The controller has not confirmed the promotion, which may still take effect. Keep the applications"
                            + " stopped, and repeat the request.");
        }
        List<String> notCopied = new ArrayList<>(result.notCopied());
        before.schemaConflicts().stream()
                .filter(conflict -> asked.includes(conflict.topic()))
                .forEach(conflict -> notCopied.add(conflict.topic() + ": " + conflict.reason()));
        if (parts.earlierSchemaIds().mayExist()) {
            notCopied.add(
                    "this cluster's registry may have ids of its own that the source uses too. Records that were copied below feature level "
                            + FeatureLevel.IMPORTED_SCHEMAS + " were not checked for them");
        }
        HttpResponse response = Json.ok(new MirrorViews.Promotion(
                mirror.name(),
                before.partitions(asked::includes),
                result.waitsFor(),
                notCopied,
                result.failures(),
                before.progress(asked::includes),
                asked.dryRun()
                                || !result.waitsFor().isEmpty()
                                || !result.failures().isEmpty()
                        ? null
                        : loss(before, reports)));
        return result.waitsFor().isEmpty() || asked.dryRun()
                ? response
                : Json.with(
                                response,
                                "error",
                                "Nothing was promoted yet: " + result.waitsFor().get(0) + ".")
                        .withStatus(StatusCodes.CONFLICT);
    }
}
