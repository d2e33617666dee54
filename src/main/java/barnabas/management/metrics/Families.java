package barnabas.management.metrics;

import barnabas.metrics.Latencies;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the metrics of one scrape. They can be added in any order, but Prometheus gets all samples of a metric
 * together. Labels are given as names and values in turn. Not thread-safe.
 */
final class Families {
    private final Map<String, GaugeSnapshot.Builder> gauges = new LinkedHashMap<>();
    private final Map<String, InfoSnapshot.Builder> infos = new LinkedHashMap<>();
    private final Map<String, CounterSnapshot.Builder> counters = new LinkedHashMap<>();
    private final Map<String, HistogramSnapshot.Builder> histograms = new LinkedHashMap<>();
    private final List<MetricSnapshot> others = new ArrayList<>();

    void gauge(String name, String help, Number value, String... labels) {
        gauge(name, help, value, Labels.of(labels));
    }

    void gauge(String name, String help, Number value, Labels labels) {
        gauges.computeIfAbsent(
                        name, given -> GaugeSnapshot.builder().name(given).help(help))
                .dataPoint(GaugeDataPointSnapshot.builder()
                        .value(value.doubleValue())
                        .labels(labels)
                        .build());
    }

    /**
     * Adds an info metric, whose value is always 1. {@code name} has no {@code _info} at the end; the output adds it.
     */
    void info(String name, String help, String... labels) {
        infos.computeIfAbsent(name, given -> InfoSnapshot.builder().name(given).help(help))
                .dataPoint(InfoDataPointSnapshot.builder()
                        .labels(Labels.of(labels))
                        .build());
    }

    /** Adds a counter. {@code name} has no {@code _total} at the end; the output adds it. */
    void counter(String name, String help, Number value, String... labels) {
        counters.computeIfAbsent(
                        name, given -> CounterSnapshot.builder().name(given).help(help))
                .dataPoint(CounterDataPointSnapshot.builder()
                        .value(value.doubleValue())
                        .labels(Labels.of(labels))
                        .build());
    }

    void histogram(String name, String help, Latencies latencies, String... labels) {
        histogram(name, help, latencies, 1, labels);
    }

    /** Adds a histogram in milliseconds, for the metrics of Kafka that have this unit. */
    void histogramMs(String name, String help, Latencies latencies) {
        histogram(name, help, latencies, 1000);
    }

    private void histogram(String name, String help, Latencies latencies, int perSecond, String... labels) {
        double[] bounds = Arrays.stream(Latencies.boundsSeconds())
                .map(bound -> bound * perSecond)
                .toArray();
        histograms
                .computeIfAbsent(
                        name, given -> HistogramSnapshot.builder().name(given).help(help))
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, latencies.counts()))
                        .sum(latencies.sumSeconds() * perSecond)
                        .labels(Labels.of(labels))
                        .build());
    }

    /** Adds metrics that were collected elsewhere. */
    void add(MetricSnapshots more) {
        more.forEach(others::add);
    }

    MetricSnapshots snapshots() {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        gauges.values().forEach(gauge -> all.metricSnapshot(gauge.build()));
        infos.values().forEach(info -> all.metricSnapshot(info.build()));
        counters.values().forEach(counter -> all.metricSnapshot(counter.build()));
        histograms.values().forEach(histogram -> all.metricSnapshot(histogram.build()));
        others.forEach(all::metricSnapshot);
        return all.build();
    }
}
