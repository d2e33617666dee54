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
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Promotes topics of a mirror, by force (rule Y20) or if nothing would be lost (rule Y19). */
record MirrorPromotion(MirrorParts parts, ControllerRequests controller, MirrorImage mirror, PromotionRequest asked) {
    CompletionStage<HttpResponse> promote(HttpRequest request) {
        requireKnownTopics();
        return new MirrorBrokers(parts)
                .reports(mirror.name())
                .thenComposeAsync(
                        reports -> {
                            List<MirrorPartition> before = MirrorDescription.of(
                                            parts.cluster().image(),
                                            mirror,
                                            reports,
                                            parts.clock().millis())
                                    .partitions()
                                    .stream()
                                    .filter(partition -> asked.includes(partition.topic()))
                                    .toList();
                            return attempt(request, reports).thenApply(result -> response(before, result));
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

    private CompletionStage<PlannedPromotion.Result> attempt(HttpRequest request, MirrorReports reports) {
        if (!asked.force()) {
            return new PlannedPromotion(
                            parts, controller.onBehalfOf(request), mirror, asked.topics(), asked.dryRun(), reports)
                    .run();
        }
        PlannedPromotion.Result forced =
                new PlannedPromotion.Result(List.of(), openTransactions(reports), List.of(), false);
        return asked.dryRun()
                ? CompletableFuture.completedFuture(forced)
                : MirrorsApi.change(
                                controller,
                                request,
                                new MirrorChange.Promote(mirror.name(), List.copyOf(asked.topics())))
                        .thenApply(done -> forced);
    }

    /** The source may have committed these transactions. Whoever saves the lost records has to begin at the first. */
    private List<String> openTransactions(MirrorReports reports) {
        return reports.partitions().values().stream()
                .filter(report -> asked.includes(report.topic()) && !report.isPromoted())
                .filter(report -> report.lastStableOffset() < report.end())
                .map(report -> "the end of the transactions that are open in " + report.topic() + "-"
                        + report.partition() + " from offset " + report.lastStableOffset() + " on")
                .sorted()
                .toList();
    }

    private HttpResponse response(List<MirrorPartition> before, PlannedPromotion.Result result) {
        if (result.isUnconfirmed()) {
            throw new Refusal(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    "The controller has not confirmed the promotion, which may still take effect. Keep the applications"
                            + " stopped, and repeat the request.");
        }
        HttpResponse response = Json.ok(new MirrorViews.Promotion(
                mirror.name(), before, result.waitsFor(), result.notCopied(), result.failures()));
        return result.waitsFor().isEmpty() || asked.dryRun()
                ? response
                : Json.with(
                                response,
                                "error",
                                "Nothing was promoted yet: " + result.waitsFor().get(0) + ".")
                        .withStatus(StatusCodes.CONFLICT);
    }
}
