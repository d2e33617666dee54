package barnabas.management.mirrors;

import barnabas.broker.mirror.LocalReports;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.MirrorReports;
import barnabas.broker.mirror.RunningMirrors;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.metadata.MirrorImage;
import barnabas.mirror.Findings;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Describes the mirrors as far as this broker takes part in them, so that sums over all brokers count nothing twice. */
public record LocalMirrors(MirrorParts parts, RunningMirrors running) {
    /**
     * This broker's part in one mirror.
     *
     * @param led the partitions that this broker leads
     * @param groupsAgeSeconds null unless this broker is the controller
     */
    public record Part(
            String mirror,
            List<MirrorPartition> led,
            Map<String, Long> bytesByTopic,
            @Nullable Double groupsAgeSeconds) {}

    /** Never fails. */
    public CompletionStage<List<Part>> describe() {
        List<CompletableFuture<Part>> all = parts.cluster().image().mirrors().values().stream()
                .map(mirror -> new LocalReports(parts, running)
                        .alone(mirror.name())
                        .thenApplyAsync(reports -> part(mirror, reports), parts.blocking())
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }

    private Part part(MirrorImage mirror, MirrorReports reports) {
        MirrorViews.Mirror described = new MirrorDescription(parts, mirror, reports).describe(reports);
        return new Part(
                mirror.name(),
                described.partitions().stream()
                        .filter(each ->
                                reports.partitions().containsKey(new TopicPartition(each.topic(), each.partition())))
                        .toList(),
                running.fetchedBytes(mirror.name()),
                reports.findings().equals(Findings.NONE) ? null : described.groupsAgeSeconds());
    }
}
