package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import barnabas.it.Browser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How long the console's pages take with 1,000 topics and 1,000 groups, each of which lags in three topics. */
@Tag("bench")
@Timeout(900)
class ConsoleLoadIT {
    private static final int COUNT = 1000;
    private static final int LOADS = 9;
    private static final long LOADED_WITHIN_MS = 1000;

    private static final List<String> PAGES = List.of(
            "/groups",
            "/groups?sort=-lagRecords",
            "/groups?sort=-lagSeconds&after=500",
            "/groups?contains=99",
            "/groups/group-7",
            "/topics",
            "/topics?sort=-sizeBytes",
            "/topics?sort=-bytesInPerSecond",
            "/topics/topic-0",
            "/topics/topic-7",
            "/topics/topic-7/messages",
            "/topics/topic-7/settings",
            "/",
            "/brokers/1",
            "/events");

    @Test
    void eachPageLoadsWithinASecond() throws Exception {
        assumeThat(Browser.missing())
                .as("this test needs chromium and chromedriver on the path")
                .isEmpty();
        try (Cluster cluster = Cluster.barnabas(3, "-Xmx1g", List.of()).start();
                Browser browser = Browser.start()) {
            fill(cluster);
            // Only the first page of a process loads classes and templates.
            browser.open(cluster.broker(1).management() + "/access");
            Map<String, Long> medians = new LinkedHashMap<>();
            for (String page : PAGES) {
                List<Long> times = new ArrayList<>();
                for (int load = 0; load < LOADS; load++) {
                    browser.open(cluster.broker(1).management() + page);
                    times.add(((Number) browser.ask("performance.getEntriesByType('navigation')[0].domComplete"))
                            .longValue());
                    assertThat(browser.texts("main > .notice.bad, #found .notice"))
                            .as(page)
                            .isEmpty();
                }
                long first = times.get(0);
                Collections.sort(times);
                medians.put(page, times.get(LOADS / 2));
                System.out.printf(
                        "RESULT %s: first %d ms, median %d ms, longest %d ms%n",
                        page, first, times.get(LOADS / 2), times.get(LOADS - 1));
            }
            browser.open(cluster.broker(1).management() + "/groups?sort=lagRecords");
            assertThat(browser.texts("tbody td:nth-child(2), tbody td:nth-child(3)"))
                    .hasSize(200)
                    .doesNotContain("–");
            assertThat(medians).allSatisfy((page, ms) -> assertThat(ms).as(page).isLessThan(LOADED_WITHIN_MS));
        }
    }

    /** All groups read the first topic. */
    private static void fill(Cluster cluster) throws Exception {
        try (Admin admin = cluster.clients().admin();
                Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            admin.createTopics(IntStream.range(0, COUNT)
                            .mapToObj(i -> new NewTopic("topic-" + i, 1, (short) 3))
                            .toList())
                    .all()
                    .get();
            for (int i = 0; i < 10 * COUNT; i++) {
                producer.send(new ProducerRecord<>("topic-" + i % COUNT, new byte[100]));
            }
            producer.flush();
            for (int group = 0; group < COUNT; group++) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (int topic : List.of(0, group, (group + 1) % COUNT)) {
                    offsets.put(new TopicPartition("topic-" + topic, 0), new OffsetAndMetadata(group % 10));
                }
                admin.alterConsumerGroupOffsets("group-" + group, offsets).all().get();
            }
        }
    }
}
