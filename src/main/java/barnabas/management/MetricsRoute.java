package barnabas.management;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.transaction.TransactionView;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code /metrics} for Prometheus, in its text format or as OpenMetrics, as the client requests. */
final class MetricsRoute extends AllDirectives {
    private final ClusterMetrics cluster;
    private final TrafficMetrics traffic;
    private final DiskMetrics disk;
    private final TransactionMetrics transactions;
    private final TransactionCoordinators coordinators;
    private final GroupsReader groups;
    private final Executor rendering;

    /** {@code rendering} may block. For a broker that leads ten thousand partitions, the text has 14 MB. */
    MetricsRoute(ManagementServices services, GroupsReader groups, Executor rendering) {
        this.cluster = new ClusterMetrics(services);
        this.traffic = new TrafficMetrics(services.meters());
        this.disk = new DiskMetrics(services.flushes());
        this.transactions = new TransactionMetrics(services, System::nanoTime);
        this.coordinators = services.transactionCoordinators();
        this.groups = groups;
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

    Route route() {
        return path("metrics", () -> get(() -> extractRequest(request -> completeWithFuture(scrape(request)))));
    }

    private CompletionStage<HttpResponse> scrape(HttpRequest request) {
        String accept =
                request.getHeader("Accept").map(header -> header.value()).orElse("");
        return groups.all(rendering)
                .thenCombineAsync(coordinators.open(), (all, open) -> response(writer(accept), all, open), rendering);
    }

    /** Scrapers may offer protobuf first, which we cannot write. All of them also read the text format. */
    private static ExpositionFormatWriter writer(String accept) {
        ExpositionFormatWriter openMetrics = Loaded.FORMATS.getOpenMetricsTextFormatWriter();
        return openMetrics.accepts(accept) ? openMetrics : Loaded.FORMATS.getPrometheusTextFormatWriter();
    }

    private HttpResponse response(
            ExpositionFormatWriter writer, List<Views.Group> all, List<TransactionView> openTransactions) {
        Families families = new Families();
        cluster.add(families);
        traffic.add(families);
        disk.add(families);
        GroupMetrics.add(families, all);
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
