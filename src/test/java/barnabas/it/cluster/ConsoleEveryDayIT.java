package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Browser;
import barnabas.it.Jobs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.WindowType;

/** Anna's daily work in the console of a secured cluster, in a browser. She may not see the topic 'secret'. */
@Tag("cluster")
@Timeout(120)
class ConsoleEveryDayIT {
    private static final SecuredCluster cluster = new SecuredCluster();
    private static final int ORDERS = 130;

    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        assumeThat(Browser.missing())
                .as("this test needs chromium and chromedriver on the path")
                .isEmpty();
        cluster.start();
        create("a-orders", 3, ORDERS);
        create("secret", 1, 5000);
        browser = Browser.start();
        logIn("anna", 0);
        logIn("admin", 1);
    }

    /** The browser remembers the password for the broker. */
    private static void logIn(String user, int broker) {
        browser.open(cluster.brokers()
                        .get(broker)
                        .management()
                        .toString()
                        .replace("//", "//" + user + ":" + SecuredCluster.PASSWORD + "@")
                + "/topics");
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        cluster.close();
    }

    /** The browser also complains of the status of a refused request. */
    @AfterEach
    void noScriptHasFailed() {
        browser.desk(false);
        assertThat(browser.complaints())
                .allMatch(complaint -> complaint.matches(".*(a status of|Status Error Code) 40[0349] .*"));
    }

    /** All records have one timestamp, so that no page could be found by its time. */
    private static void create(String topic, int partitions, int records) throws Exception {
        cluster.clients("admin").createTopic(topic, partitions, 3, Map.of());
        long timeMs = System.currentTimeMillis() - 3_600_000;
        try (Producer<byte[], byte[]> producer = cluster.clients("admin").producer(Map.of())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(
                        topic,
                        i % partitions,
                        timeMs,
                        ("customer-" + i).getBytes(UTF_8),
                        ((i % 2 == 0 ? "even " : "odd ") + i).getBytes(UTF_8)));
            }
        }
    }

    private static void open(String path) {
        browser.open(cluster.brokers().get(0).management() + path);
    }

    private static String asAdmin(String path) {
        return cluster.brokers().get(1).management() + path;
    }

    private static List<ConsumerRecord<byte[], byte[]>> stored(String topic) {
        return cluster.clients("admin").readAll(topic).getOrDefault(0, List.of());
    }

    private static void assertOnAPhonesScreen(String css) {
        browser.phone(false);
        assertThat(browser.ask("document.querySelector('" + css + "').getBoundingClientRect().right <= 375"))
                .as(css)
                .isEqualTo(true);
        browser.desk(false);
    }

    private static void refresh(String section) {
        browser.ask("(document.querySelector('" + section + "').isFormer = true, htmx.trigger(document.body, 'tick'))");
    }

    @Test
    void pagingShowsEachMatchOnceAndTheDownloadHasThemAsTheCommandPrintsThem() throws Exception {
        open("/topics/a-orders/messages?filter=EVEN");
        browser.photograph("messages");
        assertOnAPhonesScreen(".messages tbody td:nth-child(5)");
        String values = ".messages tbody td:nth-child(5)";
        List<String> first = browser.texts(values);
        browser.follow("#older");

        assertThat(Stream.concat(first.stream(), browser.texts(values).stream()))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, ORDERS / 2)
                        .mapToObj(i -> "even " + 2 * i)
                        .toList());
        assertThat(browser.texts("#older")).isEmpty();
        String download = browser.find("#download").getDomAttribute("href");
        assertThat(cluster.send("anna", cluster.brokers().get(0), "GET", download, "")
                        .body()
                        .lines())
                .containsExactlyInAnyOrderElementsOf(
                        cluster.command("anna", "consume a-orders --from beginning --exit-at-end --format json")
                                .succeeded()
                                .lines()
                                .filter(line -> line.contains("even"))
                                .toList());
    }

    @Test
    void whatWasTypedIsStoredAndWhatWasNotEditedIsSentAgainByteForByte() throws Exception {
        create("a-notes", 1, 0);
        byte[] binary = {0, -1, '\r', '\n'};
        try (Producer<byte[], byte[]> producer = cluster.clients("anna").producer(Map.of())) {
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("a-notes", new byte[0], binary);
            record.headers().add("trace", binary).add("none", null);
            long offset = producer.send(record).get().offset();
            open("/topics/a-notes/messages/0/" + offset);
        }
        browser.find("#send-again summary").click();
        browser.fill("#w-topic", "secret");
        browser.follow("#send-again button");
        assertThat(browser.texts("#fault")).containsExactly("✕ anna needs an ACL for WRITE on TOPIC 'secret'.");
        browser.fill("#w-topic", "a-notes");
        browser.follow("#send-again button");

        open("/topics/a-notes/messages");
        browser.find("#produce summary").click();
        browser.fill("#w-value", "{\"a\":1e3,\n\"a\":2}");
        browser.fill("#w-headers", "tag: one\ntag:  two ");
        browser.follow("#produce button");
        assertThat(browser.texts("[aria-labelledby=value] details[open] pre"))
                .containsExactly("{ \"a\": 1e3, \"a\": 2 }");
        assertThat(browser.texts("a[rel]")).containsExactly("Previous message");
        browser.find("#send-again summary").click();
        browser.fill("#w-key", "edited");
        browser.photograph("message");
        browser.follow("#send-again button");

        List<ConsumerRecord<byte[], byte[]>> notes = stored("a-notes");
        assertThat(notes).hasSize(4);
        assertThat(notes.get(1).key()).isEmpty();
        assertThat(notes.get(1).value()).isEqualTo(binary);
        assertThat(notes.get(1).headers())
                .containsExactlyElementsOf(notes.get(0).headers());
        assertThat(notes.get(3).key()).asString(UTF_8).isEqualTo("edited");
        assertThat(notes.subList(2, 4)).allSatisfy(note -> {
            assertThat(note.value()).asString(UTF_8).isEqualTo("{\"a\":1e3,\n\"a\":2}");
            assertThat(note.headers().headers("tag"))
                    .map(header -> new String(header.value(), UTF_8))
                    .containsExactly("one", " two ");
        });
    }

    @Test
    void theGroupsAreSortedByTheLagThatAnnaMaySee() throws Exception {
        for (Map.Entry<String, Integer> group :
                Map.of("a-fast", 40, "a-Slow", 10, "..", 20).entrySet()) {
            Map<TopicPartition, OffsetAndMetadata> offsets =
                    new HashMap<>(Map.of(new TopicPartition("secret", 0), new OffsetAndMetadata(0)));
            IntStream.range(0, 3)
                    .forEach(partition -> offsets.put(
                            new TopicPartition("a-orders", partition), new OffsetAndMetadata(group.getValue())));
            cluster.admin()
                    .alterConsumerGroupOffsets(group.getKey(), offsets)
                    .all()
                    .get();
        }
        open("/topics/a-orders");
        assertThat(browser.texts("[aria-labelledby=readers] tbody th")).containsExactly("a-Slow", "a-fast");
        browser.photograph("topic");
        open("/groups?topic=a-orders");
        browser.follow("th a[href*=lagRecords]");
        browser.follow("th a[href*=lagRecords]");
        assertThat(browser.texts("tbody th")).containsExactly("a-fast", "a-Slow");
        browser.photograph("groups");
        assertOnAPhonesScreen("tbody td:nth-child(3)");
        open("/groups");
        browser.fill("#contains", "slow");
        await().until(() -> browser.texts("tbody th"), List.of("a-Slow")::equals);
        assertThat(browser.texts("tbody tr")).singleElement().asString().matches("a-Slow 10\\d 1 h \\d+ min .*");

        browser.open(asAdmin("/groups?sort=-lagRecords&topic=a-orders"));
        browser.follow("tbody tr:nth-child(2) a");
        assertThat(browser.texts("h1")).containsExactly("..");
        browser.photograph("group");
        assertOnAPhonesScreen("[aria-labelledby=lag] td:nth-child(3)");
    }

    @Test
    void recordsAreDeletedOnlyAfterAQuestion() throws Exception {
        create("a-logs", 1, 3000);
        await().untilAsserted(() -> {
            open("/topics?contains=A-&sort=-sizeBytes");
            assertThat(browser.texts("tbody th")).startsWith("a-logs", "a-orders");
        });
        browser.photograph("topics");
        open("/topics/a-logs/settings");
        browser.fill("[name='retention.ms']", "7");
        browser.follow("#configure button");
        assertThat(browser.texts(".notice.warn"))
                .satisfiesExactlyInAnyOrder(
                        loss -> assertThat(loss).contains("older than 7ms", "about 3,00"),
                        doubt -> assertThat(doubt).contains("retention.ms has no unit"));
        browser.photograph("settings-question");
        assertThat(cluster.command("anna", "topic config a-logs").succeeded())
                .containsPattern("\nretention.ms +7d +default");

        open("/topics/a-logs/settings");
        browser.fill("#e-partition", "0");
        browser.fill("#e-before", "2,950");
        browser.follow("#empty button");
        browser.photograph("empty-question");
        assertThat(stored("a-logs")).hasSize(3000);
        browser.follow("form.confirm button");
        assertThat(stored("a-logs").get(0).offset()).isEqualTo(2950);

        open("/topics/a-logs/settings");
        browser.fill("[name='retention.ms']", "30min");
        browser.follow("#configure button");
        browser.follow("form.confirm button");
        assertThat(browser.find("[name='retention.ms']").getDomProperty("value"))
                .isEqualTo("30min");
        browser.open(asAdmin("/events?user=anna&topic=a-logs"));
        assertThat(browser.texts(".event .what")).containsExactly("• config-changed", "▲ records-deleted");
        browser.photograph("events");
        assertThat(cluster.send("admin", cluster.brokers().get(0), "POST", "/api/topics/__consumer_offsets/empty", "{}")
                        .body())
                .contains("is an internal topic");
    }

    @Test
    void aRefreshKeepsScrollingAndSelectionButNoDeletedTopic() throws Exception {
        create("a-brief", 1, 1);
        browser.phone(false);
        open("/topics/a-brief");
        browser.ask("document.querySelector('.wide').scrollLeft = 120");
        refresh("#partitions");
        await().until(() ->
                browser.ask("!document.querySelector('#partitions').isFormer").equals(true));
        assertThat(browser.ask("document.querySelector('.wide').scrollLeft")).isEqualTo(120L);

        browser.ask("getSelection().selectAllChildren(document.querySelector('.legend'))");
        refresh("#partitions");
        await().until(() -> browser.texts("#link-state"), List.of("Paused while text is selected")::equals);
        assertThat((String) browser.ask("getSelection().toString()")).contains("leader");

        browser.ask("getSelection().removeAllRanges()");
        cluster.admin().deleteTopics(List.of("a-brief")).all().get();
        await().until(
                        () -> {
                            refresh("#partitions");
                            return browser.texts("#partitions");
                        },
                        List.of("✕ There is no topic 'a-brief'.")::equals);
    }

    @Test
    void aQueueShowsItsWaitingDeadLetterWhichLeadsToItsRecord() throws Exception {
        create("a-jobs", 1, 1);
        cluster.clients("admin").createTopic("dlq.jobs", 1, 3, Map.of("errors.deadletterqueue.group.enable", "true"));
        Jobs.configure(
                cluster.admin(),
                List.of("a-workers"),
                Map.of("share.auto.offset.reset", "earliest", "errors.deadletterqueue.topic.name", "dlq.jobs"));
        await().untilAsserted(() -> {
            browser.open(asAdmin("/groups/a-workers"));
            assertThat(browser.texts(".notice"))
                    .containsExactly("The group has settings, but no members and no offsets.");
        });
        try (ShareConsumer<byte[], byte[]> worker = cluster.clients("anna")
                .shareConsumer(Map.of("group.id", "a-workers", "share.acknowledgement.mode", "explicit"))) {
            worker.subscribe(List.of("a-jobs"));
            await().pollInSameThread()
                    .until(() -> worker.poll(Duration.ofMillis(100)), jobs -> !jobs.isEmpty())
                    .forEach(job -> worker.acknowledge(job, AcknowledgeType.REJECT));
            worker.commitSync();
            await().untilAsserted(() -> {
                browser.open(asAdmin("/groups/a-workers"));
                assertThat(browser.texts("#dead-letters strong")).containsExactly("1 dead letter waits");
            });
        }
        browser.photograph("queue");
        browser.follow("#dead-letters a");
        browser.follow(".messages tbody a");
        browser.follow("#source a[href^='/topics']");
        assertThat(browser.texts("[aria-labelledby=value] details[open] pre")).containsExactly("even 0");
    }

    /** A browser has six connections for a broker. Tabs hide each other, and windows do not. */
    @ParameterizedTest
    @CsvSource({"TAB, 20", "WINDOW, 7"})
    void manyOpenPagesAllWork(WindowType type, int pages) throws Exception {
        String topic = "a-after-" + pages;
        browser.open(asAdmin("/events?topic=" + topic));
        String first = browser.tab();
        try {
            for (int page = 2; page <= pages; page++) {
                browser.open(type, asAdmin("/events?topic=" + topic));
                await("the stream is open").pollInterval(Duration.ofMillis(20)).until(browser::hasOpenStream);
            }
            cluster.clients("anna").createTopic(topic, 1, 3, Map.of());
            await().until(() -> browser.texts(".event .what").contains("✓ topic-created"));

            browser.switchTo(first);
            browser.find("h1").click();
            await().until(() -> browser.texts(".event .what").contains("✓ topic-created") && browser.hasOpenStream());
            assertThat(browser.texts("#link-state")).containsExactly("");
        } finally {
            browser.keepOnly(first);
        }
    }
}
