package barnabas.management;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.EventLog;
import barnabas.management.events.EventResponder;
import barnabas.management.groups.GroupViews;
import barnabas.management.groups.GroupsResponder;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.ClusterFormed;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console of broker 1. Broker 2 is offline. */
class ConsolePagesTest extends ManagementTestBase {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid ORDERS = new Uuid(7, 1);
    private static final Uuid OFFSETS = new Uuid(1, 1);
    private static final String HOSTILE = "<script>alert('x')</script>\u0000\u202Eevil\u001B[31m";

    @TempDir
    private static Path dir;

    private static EventLog events;

    @BeforeAll
    static void recordEvents() {
        events = EventLog.open(dir, 1, 1 << 20, InstantSource.system());
        ActorRef<EventResponder.Command> responder = node.system.systemActorOf(
                EventResponder.create(events::find, Runnable::run), "recorded-events", Props.empty());
        node.responds(ONE, EventResponder.NAME, responder);
        long now = System.currentTimeMillis();
        events.emit(Event.of(EventKind.BROKER_DOUBTED, now - 60_000, "its heartbeats have stopped")
                .with("of", "broker 2"));
        for (int partition = 0; partition < 30; partition++) {
            events.emit(Event.of(
                            EventKind.LEADER_ELECTED,
                            now - 59_000 + partition,
                            "broker 2, the former leader, does not answer")
                    .at("orders", partition)
                    .took(12)
                    .with("epoch", partition));
        }
        events.emit(Event.of(EventKind.REBALANCE, now - 1000, HOSTILE)
                .ofGroup("kitchen")
                .took(3));
        Awaitility.await("the events are written")
                .until(() -> node.json(server, "/api/events").at("/events").size() == 32);
    }

    @BeforeEach
    void resetTheCluster() {
        node.leaders.forget();
        publish(List.of(new TopicCreated(
                ORDERS,
                "orders",
                List.of(new PartitionImage(0, List.of(ONE, TWO)), new PartitionImage(1, List.of(TWO, ONE))),
                Map.of("retention.ms", "1000"))));
        node.leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 4, 1);
        node.leaders.leads(PartitionId.METADATA, 1, 8, 1);
        node.leaders.offline(2);
        List.copyOf(node.replicas.all()).forEach(node.replicas::closed);
        node.replicas.opened(new FixedReplica(
                new TopicPartition("orders", 0), ORDERS, FixedReplica.state(4, true, 40, 10, 1_234_567), 8192));
    }

    private static void publish(List<? extends MetadataRecord> topics) {
        MetadataImage image = Clusters.EMPTY
                .replay(new ClusterFormed("castle"))
                .replay(new BrokerRegistered(ONE, 5, new Uuid(0, 1), "127.0.0.1", 9092, null))
                .replay(new BrokerRegistered(TWO, 5, new Uuid(0, 2), "127.0.0.1", 9093, "b"));
        for (MetadataRecord record : topics) {
            image = image.replay(record);
        }
        node.metadata.publish(image);
    }

    private static Document page(String path) {
        HttpResponse<String> answer = node.get(server, path);
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
        assertThat(answer.headers().firstValue("content-type").orElse("")).startsWith("text/html");
        return Jsoup.parse(answer.body(), "http://127.0.0.1" + path);
    }

    @Test
    void theOverviewShowsTheStateOfBrokersAndPartitions() {
        Document page = page("/");

        assertThat(page.select(".figures dt").eachText())
                .containsExactly("Brokers", "Topics", "Partitions", "Under-replicated", "Without a leader");
        assertThat(page.select(".figures dd").eachText()).containsExactly("1 of 2", "1", "2", "▲ 2", "✕ 1");
        assertThat(page.select("#brokers + .wide tbody tr").eachText())
                .containsExactly(
                        "Broker 1 controller ✓ online 127.0.0.1:9092 – 1 2 1 –",
                        "Broker 2 ✕ offline 127.0.0.1:9093 b 0 2 2 –");
        assertThat(page.select("#troubled + .wide tbody th").eachText()).containsExactly("orders-0", "orders-1");
    }

    @Test
    void aFailoverIsOneRowWithItsCauseAndOneMarkOnTheTimeline() {
        Document page = page("/");

        Element elected = page.select(".event.change").first();
        assertThat(elected).isNotNull();
        assertThat(page.select(".event.change")).hasSize(1);
        assertThat(elected.select(".where").text()).isEqualTo("orders-0, orders-1, orders-2, orders-3 and 26 more");
        assertThat(elected.select(".why").text()).isEqualTo("broker 2, the former leader, does not answer");
        assertThat(page.select(".event.bad .why").text()).isEqualTo("its heartbeats have stopped of broker 2");
        assertThat(page.select(".timeline .mark.change title").text())
                .contains("broker 2, the former leader, does not answer");
        assertThat(page.select(".timeline .lane")).hasSize(2);
    }

    @Test
    void topicsAreFoundByPartOfTheirName() {
        assertThat(page("/topics").select("tbody th").eachText()).containsExactly("orders");
        assertThat(page("/topics?contains=rder").select("tbody .state").eachText())
                .containsExactly("✕ 1 without a leader");
        assertThat(page("/topics?contains=none").select("#found").text()).contains("No further topics");
    }

    @Test
    void aTopicShowsItsReplicasConfigurationAndEvents() {
        // Only then are the sizes those of this broker. UsageFiguresTest has those that the leaders report.
        node.metadata.publish(Clusters.atLevel(FeatureLevel.BALANCING - 1, node.metadata.image()));
        Document page = page("/topics/orders");

        assertThat(page.select("#partitions tbody tr").eachText())
                .containsExactly(
                        "0 ★ 1 leads ✕ 2 is offline 4 10 1,234,567 40 8.0 KiB",
                        "1 ✕ 2 is offline … 1 is behind ✕ no leader – – – – –");
        assertThat(page.select("#configuration + .wide tbody tr").eachText()).containsExactly("retention.ms 1000");
        assertThat(page.select(".events .event")).isNotEmpty();
    }

    @Test
    void aBrokerShowsItsReplicas() {
        Document page = page("/brokers/1");

        assertThat(page.select("h1").text()).isEqualTo("Broker 1 controller");
        assertThat(page.select("#replicas + .wide tbody tr").eachText())
                .containsExactly("orders-0 ★ leader broker 1", "orders-1 … behind ✕ none");
        assertThat(page("/brokers/2").select(".figures dd").first().text()).isEqualTo("✕ offline");
    }

    @Test
    void aGroupShowsItsStateMembersAndLag() {
        serve(new GroupViews.Group(
                "kitchen",
                "classic",
                "Stable",
                3,
                "range",
                List.of(new GroupViews.GroupMember("m-1", "cook", HOSTILE, "/127.0.0.1", List.of("orders-0"))),
                List.of(new GroupViews.GroupOffset("orders", 0, 7, "", 12L, 5L, 90.5)),
                List.of(new GroupViews.GroupRebalance("a member joined", "m-1", 1000, 12, 3)),
                null));

        assertThat(page("/groups").select("tbody tr").eachText()).containsExactly("kitchen – – ✓ Stable 1 classic");
        Document page = page("/groups/kitchen");
        assertThat(page.select("#lag + .wide tbody tr").text()).isEqualTo("orders-0 5 1 min 31 s 7 12");
        assertThat(page.select("#members + .wide tbody tr").text()).contains("m-1 cook", "orders-0");
        assertThat(page.select(".notice").text()).contains("a member joined (m-1). It took 12 ms.");
        assertThat(page.select("script:not([src])")).isEmpty();
        assertThat(page.select("#members + .wide td").first().text())
                .isEqualTo("<script>alert('x')</script>␀\\u{202e}evil␛[31m");
    }

    /** Starts an actor on this broker that responds for all groups in the place of their coordinator. */
    private void serve(GroupViews.Group group) {
        publish(List.of(new TopicCreated(
                OFFSETS, "__consumer_offsets", List.of(new PartitionImage(0, List.of(ONE))), Map.of())));
        node.leaders.leads(new PartitionId("__consumer_offsets", 0, OFFSETS), 1, 1, 1);
        Behavior<GroupsResponder.Command> responder = Behaviors.receive(GroupsResponder.Command.class)
                .onMessage(GroupsResponder.ListGroups.class, list -> {
                    list.replyTo()
                            .tell(new GroupsResponder.Listed(new GroupViews.Groups(
                                    List.of(GroupViews.GroupSummary.withoutLag(
                                            group.name(), group.type(), group.state(), 1)),
                                    false,
                                    null)));
                    return Behaviors.same();
                })
                .onMessage(GroupsResponder.DescribeGroup.class, describe -> {
                    describe.replyTo().tell(new GroupsResponder.Described(Errors.NONE, group));
                    return Behaviors.same();
                })
                .onAnyMessage(message -> Behaviors.same())
                .build();
        node.responds(
                ONE,
                GroupsResponder.NAME,
                node.system.systemActorOf(responder, "groups-" + System.nanoTime(), Props.empty()));
    }

    @Test
    void markupInEventsIsShownAsText() {
        Document page = page("/events?group=kitchen");

        assertThat(page.select("script:not([src])")).isEmpty();
        assertThat(page.select(".event .why").text()).isEqualTo("<script>alert('x')</script>␀\\u{202e}evil␛[31m");
        assertThat(page.select(".notice.warn").text()).contains("broker 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/topics/%3Cscript%3Ealert(1)%3C%2Fscript%3E",
                "/topics/%3Cscript%3Ealert(1)%3C%2Fscript%3E/messages",
                "/topics/orders/messages?partition=%3Cscript%3E",
                "/topics/orders/messages?partition=7",
                "/topics/orders/messages?filter=%22%3E%3Cscript%3E&offset=3",
                "/groups/%22%3E%3Cimg%20src=x%20onerror=alert(1)%3E",
                "/transactions/%22%3E%3Cimg%20src=x%20onerror=alert(1)%3E",
                "/transactions?contains=%22%3E%3Cscript%3E&all=%22%3E%3Cscript%3E&after=%22%3E%3Cscript%3E",
                "/brokers/99",
                "/brokers/x",
                "/events?kind=%3Cscript%3E",
                "/events?limit=0",
                "/topics?limit=%3Cscript%3E&after=%22%3E%3Cscript%3E&contains=%22%3E%3Cscript%3E",
                "/topics/orders?after=x",
                "/assets/x/console.css",
                "/topics/orders/such/page"
            })
    void anInvalidRequestIsAnsweredWithAnErrorPageWithoutItsMarkup(String path) {
        HttpResponse<String> answer = node.get(server, path);

        assertThat(answer.statusCode()).as(path).isIn(200, 400, 404);
        Document page = Jsoup.parse(answer.body());
        assertThat(page.select("script:not([src]), img, [onerror]")).isEmpty();
        assertThat(page.select("main")).hasSize(1);
        if (answer.statusCode() != 200) {
            assertThat(page.select(".notice.bad").text()).endsWith(".");
        }
    }

    @Test
    void aPageLoadsScriptsAndStylesOnlyFromThisPort() {
        HttpResponse<String> answer = node.get(server, "/");
        String policy = answer.headers().firstValue("Content-Security-Policy").orElse("");

        assertThat(policy)
                .contains("default-src 'none'", "script-src 'self'", "style-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "http", "data:");
        assertThat(answer.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        assertThat(answer.headers().firstValue("Referrer-Policy")).hasValue("same-origin");
        assertThat(answer.headers().firstValue("Cache-Control")).hasValue("no-store");
        Document page = Jsoup.parse(answer.body());
        assertThat(page.select("[style], style, script:not([src]), [onclick], [onload]"))
                .isEmpty();
        for (Element file : page.select("script[src], link[href]")) {
            String path = file.hasAttr("src") ? file.attr("src") : file.attr("href");
            HttpResponse<String> asset = node.get(server, path);
            assertThat(asset.statusCode()).as(path).isEqualTo(200);
            assertThat(asset.headers().firstValue("Cache-Control").orElse(""))
                    .as(path)
                    .contains("immutable");
            assertThat(asset.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        }
    }

    @Test
    void pagesWithAThousandTopicsAndTwoHundredGroupsAreFast() {
        List<MetadataRecord> topics = new ArrayList<>(IntStream.range(0, 1000)
                .mapToObj(i -> (MetadataRecord) new TopicCreated(
                        new Uuid(9, i),
                        "topic-%04d".formatted(i),
                        IntStream.range(0, 3)
                                .mapToObj(p -> new PartitionImage(p, List.of(ONE, TWO)))
                                .toList(),
                        Map.of()))
                .toList());
        topics.add(new TopicCreated(
                OFFSETS, "__consumer_offsets", List.of(new PartitionImage(0, List.of(ONE))), Map.of()));
        publish(topics);
        node.leaders.leads(new PartitionId("__consumer_offsets", 0, OFFSETS), 1, 1, 1);
        IntStream.range(0, 1000)
                .forEach(i ->
                        node.leaders.leads(new PartitionId("topic-%04d".formatted(i), 0, new Uuid(9, i)), 1, 1, 1));
        serveMany(200);

        for (String path : List.of("/", "/topics", "/groups")) {
            Awaitility.await("a page within 300 ms: " + path)
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> {
                        long began = System.nanoTime();
                        page(path);
                        return System.nanoTime() - began < 300_000_000;
                    });
        }
        assertThat(page("/topics").select("tbody tr")).hasSize(100);
        assertThat(page("/groups").select("tbody tr")).hasSize(100);
        assertThat(page(page("/topics").select("a[rel=next]").attr("href"))
                        .select("tbody th")
                        .first()
                        .text())
                .isEqualTo("topic-0100");
        assertThat(page(page("/groups").select("a[rel=next]").attr("href")).select("tbody tr"))
                .hasSize(100);
    }

    private void serveMany(int count) {
        List<GroupViews.GroupSummary> groups = IntStream.range(0, count)
                .mapToObj(i -> GroupViews.GroupSummary.withoutLag("group-%03d".formatted(i), "classic", "Stable", 2))
                .toList();
        Behavior<GroupsResponder.Command> responder = Behaviors.receive(GroupsResponder.Command.class)
                .onMessage(GroupsResponder.ListGroups.class, list -> {
                    List<GroupViews.GroupSummary> page = groups.stream()
                            .filter(group -> group.name().compareTo(list.after()) > 0)
                            .limit(list.limit())
                            .toList();
                    boolean more = !page.getLast().equals(groups.get(count - 1));
                    list.replyTo()
                            .tell(new GroupsResponder.Listed(new GroupViews.Groups(
                                    page, false, more ? page.getLast().name() : null)));
                    return Behaviors.same();
                })
                .onAnyMessage(message -> Behaviors.same())
                .build();
        node.responds(ONE, GroupsResponder.NAME, node.system.systemActorOf(responder, "many-groups", Props.empty()));
    }
}
