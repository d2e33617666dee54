package barnabas.broker.balance;

import barnabas.balance.UsageReport;
import barnabas.broker.Answers;
import barnabas.broker.ClusterView;
import barnabas.broker.LinkCalls;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicIdPartition;
import barnabas.replication.NoResponseException;
import barnabas.replication.RequestKind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Asks brokers for their usage over the replication links, page by page (rule W2). Thread-safe. */
public final class ClusterUsage implements UsageReports {
    /** For all pages of one broker together. */
    private static final Duration WITHIN = Duration.ofSeconds(3);

    private final ClusterView cluster;
    private final LinkCalls.Sender links;
    private final LongSupplier clockMs;

    /** @param clockMs a monotonic clock */
    public ClusterUsage(ClusterView cluster, LinkCalls.Sender links, LongSupplier clockMs) {
        this.cluster = cluster;
        this.links = links;
        this.clockMs = clockMs;
    }

    @Override
    public CompletionStage<Map<BrokerId, UsageReport>> collect() {
        return Answers.of(cluster.online(), this::ask).thenApply(Answers::received);
    }

    /** The report of one broker. The stage fails if a page does not arrive in time. */
    CompletionStage<UsageReport> ask(BrokerId broker) {
        if (!broker.equals(cluster.self()) && cluster.image().featureLevel() < FeatureLevel.BALANCING) {
            return CompletableFuture.failedFuture(
                    new NoResponseException("the cluster has not reached feature level " + FeatureLevel.BALANCING));
        }
        long deadlineMs = clockMs.getAsLong() + WITHIN.toMillis();
        Map<TopicIdPartition, UsageReport.Led> partitions = new HashMap<>();
        return pages(broker, null, partitions, deadlineMs)
                .thenApply(first -> new UsageReport(first.disk(), Collections.unmodifiableMap(partitions)));
    }

    /** Adds this page and all further ones to {@code partitions}, and then completes with this page. */
    private CompletionStage<UsagePage> pages(
            BrokerId broker,
            @Nullable TopicIdPartition after,
            Map<TopicIdPartition, UsageReport.Led> partitions,
            long deadlineMs) {
        long leftMs = deadlineMs - clockMs.getAsLong();
        if (leftMs <= 0) {
            return CompletableFuture.failedFuture(new TimeoutException("broker " + broker + " reports too slowly"));
        }
        return links.ask(broker, RequestKind.USAGE.number(), UsagePage.encodeRequest(after), Duration.ofMillis(leftMs))
                .thenApply(UsagePage::decode)
                .thenCompose(page -> {
                    partitions.putAll(page.partitions());
                    return page.next() == null
                            ? CompletableFuture.completedFuture(page)
                            : pages(broker, page.next(), partitions, deadlineMs).thenApply(further -> page);
                });
    }
}
