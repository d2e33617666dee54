package barnabas.bench;

import barnabas.bench.figures.Contender;
import barnabas.it.cluster.Cluster;
import barnabas.it.upgrade.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of the brokers of a row. They are equivalent for all contenders.
 *
 * @param brokers one or three; topics have as many replicas
 * @param heap Java's options for the heap
 * @param flush Barnabas's {@code log.flush}
 * @param kafka Apache Kafka's settings that differ from its defaults
 * @param encrypted whether all connections use TLS, with certificates on both sides
 */
public record Systems(int brokers, String heap, Flush flush, Map<String, String> kafka, boolean encrypted) {
    /** When a batch is on disk: {@code log.flush}. */
    public enum Flush {
        /** Before it is acknowledged. */
        ACKED("acked"),
        /** When the operating system decides, as with Apache Kafka's defaults. */
        OS("os");

        private final String setting;

        Flush(String setting) {
            this.setting = setting;
        }
    }

    /** Flushes every batch before it is acknowledged. */
    private static final Map<String, String> KAFKA_FLUSHES = Map.of("log.flush.interval.messages", "1");

    /** For two processors. */
    private static final Map<String, String> TUNED = Map.of(
            "num.network.threads", "2",
            "num.io.threads", "2",
            "num.replica.fetchers", "1",
            "broker.session.timeout.ms", "3000",
            "broker.heartbeat.interval.ms", "500");

    /**
     * Deletes the files of deleted topics at once, not a minute later during another contender's turn. It also does so in
     * the first 30 seconds, or the warm-up would spend them waiting.
     */
    private static final Map<String, String> KAFKA_ALWAYS =
            Map.of("log.segment.delete.delay.ms", "1000", "log.initial.task.delay.ms", "1000");

    /** Both systems acknowledge batches that are in the page cache. */
    public static Systems unflushed(int brokers) {
        return new Systems(brokers, heap(brokers), Flush.OS, Map.of(), false);
    }

    /** Both systems acknowledge batches that are flushed. */
    public static Systems flushed(int brokers) {
        return new Systems(brokers, heap(brokers), Flush.ACKED, KAFKA_FLUSHES, false);
    }

    /**
     * Both systems have their default settings: Barnabas flushes batches before it acknowledges them, and Apache Kafka
     * does not.
     */
    public static Systems onlyOursFlushed(int brokers) {
        return new Systems(brokers, heap(brokers), Flush.ACKED, Map.of(), false);
    }

    /** Who flushes a batch before it is acknowledged. */
    String flushing() {
        if (flush == Flush.OS) {
            return "neither";
        }
        return kafka.equals(KAFKA_FLUSHES) ? "both" : "only Barnabas";
    }

    /** The same with TLS for all connections. */
    Systems withTls() {
        return new Systems(brokers, heap, flush, kafka, true);
    }

    /** The same with another heap for each broker. */
    Systems withHeap(String size) {
        return new Systems(brokers, "-Xms" + size + " -Xmx" + size, flush, kafka, encrypted);
    }

    /** Barnabas, and the configuration of Apache Kafka that is faster on two processors. */
    List<Contender> contenders() {
        return List.of(Contender.BARNABAS, brokers == 1 ? Contender.KAFKA : Contender.KAFKA_TUNED);
    }

    private static String heap(int brokers) {
        return brokers == 1 ? "-Xms1g -Xmx1g" : "-Xms512m -Xmx512m";
    }

    /** Creates empty brokers of a contender, and does not start them. */
    public Cluster cluster(Contender contender) throws Exception {
        if (!contender.isKafka()) {
            Cluster cluster = encrypted
                    ? Cluster.encryptedBarnabas(brokers, heap, barnabas())
                    : Cluster.barnabas(brokers, heap, barnabas());
            if (contender == Contender.RELEASE) {
                Path release = Version.release(Contender.RELEASE_VERSION).distribution();
                cluster.nodes().forEach(node -> cluster.broker(node.id()).from(release));
            }
            return cluster;
        }
        Map<String, String> settings = new HashMap<>(KAFKA_ALWAYS);
        settings.putAll(shareGroups());
        settings.putAll(kafka);
        if (contender == Contender.KAFKA_TUNED) {
            settings.putAll(TUNED);
        }
        return encrypted ? Cluster.encryptedKafka(brokers, heap, settings) : Cluster.kafka(brokers, heap, settings);
    }

    /**
     * Apache Kafka's defaults for the state of share groups need three brokers. With its default heartbeats, each turn
     * would wait ten seconds for assignments before it measures.
     */
    private Map<String, String> shareGroups() {
        return Map.of(
                "share.coordinator.state.topic.replication.factor",
                Integer.toString(brokers),
                "share.coordinator.state.topic.min.isr",
                Integer.toString(brokers / 2 + 1),
                "group.share.heartbeat.interval.ms",
                "1000",
                "group.share.min.heartbeat.interval.ms",
                "1000");
    }

    private List<String> barnabas() {
        List<String> settings = new ArrayList<>();
        settings.add("log.flush = " + flush.setting);
        // The default, because other tests use fewer.
        settings.add("groups.offsets-partitions = 50");
        return settings;
    }
}
