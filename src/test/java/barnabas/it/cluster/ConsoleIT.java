package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Browser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.Keys;

/** The console of three brokers in a browser. {@link Browser#photograph} can save its pages. */
@Tag("system")
@Timeout(400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
    /** An idle machine needs one second. A busy one, with three brokers and a browser, may need more. */
    private static final Duration EVENT_SHOWN_WITHIN = Duration.ofSeconds(5);

    /** This needs a refresh of the page. */
    private static final Duration COUNT_SHOWN_WITHIN = Duration.ofSeconds(15);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Map<String, String> SCREENS = Map.ofEntries(
            Map.entry("overview", "/"),
            Map.entry("topics", "/topics"),
            Map.entry("topic", "/topics/orders"),
            Map.entry("messages", "/topics/orders/messages"),
            Map.entry("message", "/topics/orders/messages/0/0"),
            Map.entry("tail", "/topics/orders/messages?live=1"),
            Map.entry("groups", "/groups"),
            Map.entry("group", "/groups/kitchen"),
            Map.entry("transactions", "/transactions"),
            Map.entry("transaction", "/transactions/copy-1"),
            Map.entry("waiting", "/topics/payments"),
            Map.entry("broker", "/brokers/1"),
            Map.entry("events", "/events"));

    /** The rows of the events, such as an offline broker or a new leader. */
    private static final String EVENTS = ".event";

    private static Cluster cluster;
    private static Browser browser;

    /** Holds up the readers of the topic 'payments'. */
    private static Producer<byte[], byte[]> copier;

    @BeforeAll
    static void start() throws Exception {
        assumeThat(Browser.missing())
                .as("this test needs chromium and chromedriver on the path")
                .isEmpty();
        cluster = Cluster.barnabas().start();
        cluster.createTopic("orders", 3, Map.of());
        cluster.createTopic("payments", 2, Map.of("retention.ms", "86400000"));
        write("orders", 40);
        try (var consumer = cluster.clients().consumer(Map.of("group.id", "kitchen"))) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7)));
        }
        copier = cluster.clients()
                .producer(Map.of("transactional.id", "copy-1", "transaction.timeout.ms", Integer.toString(600_000)));
        copier.initTransactions();
        copier.beginTransaction();
        copier.send(new ProducerRecord<>("payments", 0, null, new byte[] {1})).get(20, SECONDS);
        browser = Browser.start();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (copier != null) {
            copier.close(Duration.ZERO);
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void clearComplaints() {
        browser.complaints();
    }

    private static void write(String topic, int count) throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("acks", "all"))) {
            for (int i = 0; i < count; i++) {
                byte[] value = ("{\"order\":" + i + ",\"note\":\"<b>no onions</b>\"}").getBytes(UTF_8);
                producer.send(new ProducerRecord<>(topic, i % 2, ("customer-" + i).getBytes(UTF_8), value));
            }
            producer.flush();
        }
    }

    private static void open(String path) {
        browser.open(((BarnabasNode) cluster.node(1)).broker().management() + path);
    }

    private static ConditionFactory soon(String what) {
        return await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(20));
    }

    @Test
    @Order(1)
    void everyPageOpensWithoutErrors() throws Exception {
        for (Map.Entry<String, String> screen : SCREENS.entrySet()) {
            open(screen.getValue());
            soon("htmx is loaded").until(() -> browser.ask("typeof htmx").equals("object"));

            assertThat(browser.title()).as(screen.getKey()).endsWith("· Barnabas");
            assertThat(browser.texts("main h1")).hasSize(1).noneMatch(String::isEmpty);
            assertThat(browser.complaints()).as(screen.getKey()).isEmpty();
            assertThat(browser.ask("document.querySelectorAll('main b').length"))
                    .isEqualTo(0L);
            browser.photograph(screen.getKey());
        }
    }

    @Test
    @Order(2)
    void thePagesCanBeUsedWithTheKeyboardOnly() {
        open("/topics");
        browser.type(Keys.TAB);
        assertThat(browser.focused().getText()).isEqualTo("Skip to the content");

        browser.type("/");
        assertThat(browser.focused().getAttribute("id")).isEqualTo("contains");
        browser.type("paym");
        soon("the search result is shown").until(() -> browser.texts("#found tbody th"), List.of("payments")::equals);

        focus("#found tbody th a");
        browser.type(Keys.ENTER);
        soon("the page of the topic is shown").until(() -> browser.texts("h1"), List.of("payments")::equals);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Order(3)
    void theOffsetsOfAGroupCanBeChangedWithTheKeyboardOnly() throws Exception {
        soon("the coordinator responds").until(() -> {
            open("/groups/kitchen");
            return browser.texts("h1").contains("kitchen");
        });
        browser.complaints();
        focus("#seek summary");
        browser.type(Keys.ENTER);
        browser.type(Keys.TAB, "an", Keys.TAB, "3", Keys.ENTER);
        soon("the plan is shown")
                .until(() -> browser.texts(".plan tbody tr"), List.of("orders-0 7 3 4 read again")::equals);
        assertThat(committed()).isEqualTo(7);

        focus("form.confirm button");
        browser.type(Keys.ENTER);
        soon("the page of the group is shown").until(() -> browser.url().endsWith("/groups/kitchen#lag"));
        assertThat(committed()).isEqualTo(3);
        assertThat(browser.complaints()).isEmpty();
    }

    private static void focus(String css) {
        browser.ask("document.querySelector('" + css + "').focus()");
    }

    private static long committed() throws Exception {
        return cluster.admin()
                .listConsumerGroupOffsets("kitchen")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition("orders", 0))
                .offset();
    }

    @Test
    @Order(4)
    void anOpenTransactionCanBeAborted() {
        open("/transactions/copy-1");
        focus("form.confirm button");
        browser.type(Keys.ENTER);
        soon("the transaction has ended")
                .until(() -> browser.texts("#transaction .muted").contains("No transaction is open."));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Order(5)
    void theLiveTailShowsNewRecords() throws Exception {
        open("/topics/payments/messages?live=1");
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("acks", "all"))) {
            soon("the record is shown").pollInterval(Duration.ofMillis(200)).until(() -> {
                producer.send(new ProducerRecord<>("payments", 0, "k".getBytes(UTF_8), "paid".getBytes(UTF_8)))
                        .get();
                return browser.texts(".messages tbody tr").stream().anyMatch(row -> row.contains("paid"));
            });
        }
        assertThat(browser.complaints()).isEmpty();
    }

    /** A browser opens at most six connections to a broker, and keeps those of a page that was left for 15 seconds. */
    @Test
    @Order(6)
    void aPageThatWasLeftHoldsUpNoOther() {
        long began = System.nanoTime();
        for (int page = 1; page <= 8; page++) {
            open("/events?group=" + page);
            soon("the stream of events is open").until(browser::hasOpenStream);
        }
        assertThat(millisSince(began)).as("milliseconds for eight pages").isLessThan(15_000);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Order(7)
    void theOverviewShowsAKilledBrokerWithinSeconds() throws Exception {
        open("/");
        soon("the overview shows all brokers")
                .until(
                        () -> browser.texts(".figures dd"),
                        figures -> figures.get(0).equals("3 of 3"));
        soon("the stream of events is open").until(browser::hasOpenStream);

        List<String> before = browser.texts(EVENTS);
        long killed = System.nanoTime();
        cluster.node(3).kill();
        soon("an event is shown")
                .until(() -> browser.texts(EVENTS).stream()
                        .anyMatch(row -> !before.contains(row) && row.contains("broker 3")));
        long eventMs = millisSince(killed);
        soon("the number of brokers changes")
                .until(() -> browser.texts(".figures dd").contains("2 of 3"));
        long countMs = millisSince(killed);

        System.out.printf("A killed broker: event seen after %d ms, figures after %d ms%n", eventMs, countMs);
        assertThat(eventMs).as("milliseconds until the event is shown").isLessThan(EVENT_SHOWN_WITHIN.toMillis());
        assertThat(countMs).as("milliseconds until the number changes").isLessThan(COUNT_SHOWN_WITHIN.toMillis());
        assertThat(browser.complaints()).isEmpty();
        soon("the findings name the broker")
                .until(() -> browser.texts("#findings .bad, #findings .warn").stream()
                        .anyMatch(finding -> finding.contains("broker")));
        browser.photograph("failover");
    }

    private static long millisSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1_000_000;
    }
}
