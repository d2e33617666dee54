package barnabas.management.metrics;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.PathMatchers.segment;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Plans;
import barnabas.broker.queue.ShareLeaders;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.log.flush.FlushCounters;
import barnabas.management.groups.GroupViews;
import barnabas.management.groups.GroupsReader;
import barnabas.management.groups.SharesReader;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Subject;
import barnabas.management.mirrors.LocalMirrors;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.tier.StoreHealth;
import barnabas.transaction.TransactionView;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** {@code /metrics} for Prometheus, in its text format or as OpenMetrics, as the client requests. */
public final class MetricsApi implements Subject {

    private final ClusterMetrics cluster;
    private final TrafficMetrics traffic;
    private final DiskMetrics disk;
    private final TierMetrics tier;
    private final BalanceMetrics balance;
    private final TransactionMetrics transactions;
    private final TransactionCoordinators coordinators;
    private final GroupCoordinators groupCoordinators;
    private final GroupsReader groups;
    private final SharesReader sharesReader;
    private final ShareMetrics shares;
    private final Supplier<CompletionStage<List<LocalMirrors.Part>>> mirrors;
    private final Executor rendering;

    /**
     * @param minInSync the {@code min.insync.replicas} of a topic on this broker
     * @param transactionTimeoutMax the largest transaction timeout that a producer may have
     * @param serving whether this broker serves its clients
     * @param rendering threads that may block. For a broker that leads ten thousand partitions, the text has 14 MB
     */
    public MetricsApi(
            ClusterView view,
            Plans plans,
            ReplicaDirectory replicas,
            GroupCoordinators groupCoordinators,
            TransactionCoordinators coordinators,
            ShareLeaders shareLeaders,
            QueueUsage queueUsage,
            Meters meters,
            FlushCounters flushes,
            Supplier<StoreHealth> store,
            Supplier<CompletionStage<List<LocalMirrors.Part>>> mirrors,
            ToIntFunction<TopicImage> minInSync,
            Duration transactionTimeoutMax,
            BooleanSupplier serving,
            Executor rendering) {
        this.cluster = new ClusterMetrics(view, replicas, minInSync, serving);
        this.traffic = new TrafficMetrics(meters);
        this.disk = new DiskMetrics(flushes);
        this.tier = new TierMetrics(replicas, store);
        this.balance = new BalanceMetrics(plans);
        this.transactions =
                new TransactionMetrics(replicas, meters.transactions(), transactionTimeoutMax, System::nanoTime);
        this.coordinators = coordinators;
        this.groups = new GroupsReader(groupCoordinators, view.metadata(), replicas);
        this.groupCoordinators = groupCoordinators;
        this.sharesReader = new SharesReader(shareLeaders, view.metadata(), rendering);
        this.shares = new ShareMetrics(queueUsage, meters.queues());
        this.mirrors = mirrors;
        this.rendering = rendering;
    }

    /** Loaded at the first scrape, because loading it would take a hundredth of the time in which a broker starts. */
    private static final class Loaded {
        static final ExpositionFormats FORMATS = ExpositionFormats.init();
        static final PrometheusRegistry JVM = new PrometheusRegistry();

        static {
            JvmMetrics.builder().register(JVM);
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(segment("metrics"), requiresOnCluster(DESCRIBE, request -> completeWithFuture(scrape(request)))));
    }

    /** The groups of this broker, and the partitions of the share groups among them. */
    private record Coordinated(List<GroupViews.Group> groups, Map<String, GroupViews.Share> shares) {}

    private CompletionStage<HttpResponse> scrape(HttpRequest request) {
        String accept =
                request.getHeader("Accept").map(header -> header.value()).orElse("");
        return groupCoordinators
                .views()
                .thenCompose(views -> groups.withLags(views.groups(), rendering)
                        .thenCombine(sharesReader.all(views.groups()), Coordinated::new))
                .thenCompose(all -> coordinators
                        .open()
                        .thenCombineAsync(
                                mirrors.get(),
                                (open, mirrored) -> response(writer(accept), all, open, mirrored),
                                rendering));
    }

    /** Scrapers may offer protobuf first, which we cannot write. All of them also read the text format. */
    private static ExpositionFormatWriter writer(String accept) {
        ExpositionFormatWriter openMetrics = Loaded.FORMATS.getOpenMetricsTextFormatWriter();
        return openMetrics.accepts(accept) ? openMetrics : Loaded.FORMATS.getPrometheusTextFormatWriter();
    }

    private HttpResponse response(
            ExpositionFormatWriter writer,
            Coordinated all,
            List<TransactionView> openTransactions,
            List<LocalMirrors.Part> mirrored) {
        Families families = new Families();
        cluster.add(families);
        traffic.add(families);
        disk.add(families);
        tier.add(families);
        balance.add(families);
        mirrored.forEach(part -> MirrorMetrics.add(families, part));
        GroupMetrics.add(families, all.groups());
        shares.add(families, all.shares());
        transactions.add(families, openTransactions);
        families.add(Loaded.JVM.scrape());
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, families.snapshots());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return HttpResponse.create()
                .withEntity(HttpEntities.create(ContentTypes.parse(writer.getContentType()), text.toByteArray()));
    }
}
