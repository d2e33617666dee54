package barnabas.broker.balance;

import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.broker.Answers;
import barnabas.broker.MetadataCache;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicIdPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' reports for the management port. All its requests share them, so a broker is asked only every other
 * second however many pages are open, and not at all while none is. Thread-safe.
 */
public final class RecentUsage {
    /** Operators open these pages when a broker has failed, so they wait less for it than the balancer does. */
    private static final long WAIT_SECONDS = 1;

    private static final long KEEP_SECONDS = 2;

    /**
     * The reports for one response.
     *
     * @param silent the brokers that have not reported in time; null if the feature level allows no reports
     */
    public record Reports(
            Map<BrokerId, UsageReport> received, @Nullable List<Integer> silent) {
        public Usage.@Nullable Disk disk(BrokerId broker) {
            UsageReport report = received.get(broker);
            return report == null ? null : report.disk();
        }

        /** What the newest leader has reported of a partition; null if none has. */
        public UsageReport.@Nullable Led led(TopicImage topic, PartitionImage partition) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), partition.partition());
            UsageReport.Led newest = null;
            for (BrokerId replica : partition.replicas()) {
                UsageReport report = received.get(replica);
                UsageReport.Led led =
                        report == null ? null : report.partitions().get(id);
                if (led != null && (newest == null || led.leaderEpoch() > newest.leaderEpoch())) {
                    newest = led;
                }
            }
            return newest;
        }
    }

    /** A request to one broker. {@code waited} completes when its report has arrived, has failed, or is late. */
    private record Request(CompletableFuture<UsageReport> report, CompletableFuture<Boolean> waited) {}

    private final MetadataCache metadata;
    private final Function<BrokerId, CompletionStage<UsageReport>> brokers;
    private final Executor afterWaiting;
    private final Executor afterKeeping;
    private final ConcurrentMap<BrokerId, Request> requests = new ConcurrentHashMap<>();

    public RecentUsage(MetadataCache metadata, ClusterUsage usage) {
        this(metadata, usage::ask, after(WAIT_SECONDS), after(KEEP_SECONDS));
    }

    /**
     * @param afterWaiting runs a task when a report is late
     * @param afterKeeping runs a task when a report is too old
     */
    public RecentUsage(
            MetadataCache metadata,
            Function<BrokerId, CompletionStage<UsageReport>> brokers,
            Executor afterWaiting,
            Executor afterKeeping) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.afterWaiting = afterWaiting;
        this.afterKeeping = afterKeeping;
    }

    private static Executor after(long seconds) {
        return CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run);
    }

    /** The reports of these brokers. The stage never fails. It may complete on a thread of the links. */
    public CompletionStage<Reports> of(Collection<BrokerId> wanted) {
        if (metadata.image().featureLevel() < FeatureLevel.BALANCING) {
            return CompletableFuture.completedFuture(new Reports(Map.of(), null));
        }
        return Answers.of(wanted, this::reportInTime)
                .thenApply(answers -> new Reports(answers.received(), BrokerId.numbers(answers.silent())));
    }

    /** A report that was too late for one page serves the next ones. */
    private CompletionStage<UsageReport> reportInTime(BrokerId broker) {
        Request request = request(broker);
        return request.waited()
                .thenCompose(over -> request.report().isDone()
                        ? request.report()
                        : CompletableFuture.failedFuture(new TimeoutException()));
    }

    private Request request(BrokerId broker) {
        Request request = new Request(new CompletableFuture<>(), new CompletableFuture<>());
        Request shared = requests.putIfAbsent(broker, request);
        if (shared != null) {
            return shared;
        }
        afterWaiting.execute(() -> request.waited().complete(true));
        brokers.apply(broker).whenComplete((report, failure) -> {
            if (failure == null) {
                request.report().complete(report);
            } else {
                request.report().completeExceptionally(failure);
            }
            request.waited().complete(true);
            afterKeeping.execute(() -> requests.remove(broker));
        });
        return request;
    }
}
