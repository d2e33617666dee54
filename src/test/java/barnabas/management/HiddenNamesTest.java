package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Permissions;
import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.config.BalanceMode;
import barnabas.controller.ControllerApi;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.group.GroupRequest;
import barnabas.management.balance.SamplePlans;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Anna may know of 'own1' to 'own3'. All other names have a mark, and are sorted before, between
 * and after hers.
 */
@Timeout(60)
class HiddenNamesTest {
    private static final String MARK = "xyzzy";
    private static final String TOPIC_MARK = MARK + "-topic";
    private static final String ID_MARK = MARK + "-id";
    /** The value of a setting, which has to be a number. */
    private static final String SETTING_MARK = "918273645";

    private static final List<String> OWN = List.of("own1", "own2", "own3");
    private static final List<String> PREFIXES = List.of("a-", "b-", "own1.", "own2.", "z-");
    private static final List<String> PAGES = List.of(
            "/",
            "/topics",
            "/topics/own1",
            "/topics/own1/messages",
            "/groups",
            "/groups/own1",
            "/transactions",
            "/transactions/own1",
            "/brokers/1",
            "/balance",
            "/events",
            "/metrics",
            "/cluster/members");

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic(TOPIC_MARK, Map.of());
        for (String name : OWN) {
            broker.topic(name, Map.of("retention.ms", SETTING_MARK));
            broker.commit(name, name, 0);
            broker.commit(name, TOPIC_MARK, 0);
            broker.begin(name, TOPIC_MARK);
        }
        for (String prefix : PREFIXES) {
            broker.commit(prefix + MARK, "own1", 0);
            broker.begin(prefix + ID_MARK, "own1");
        }
        join("own1");
        planMovesOf(TOPIC_MARK, "own1");
        broker.events.emit(Event.of(EventKind.TOPIC_CREATED, 1, "on request").at(TOPIC_MARK));
        broker.events.emit(Event.of(EventKind.REBALANCE, 2, "member joined").ofGroup("a-" + MARK));
        broker.events.emit(Event.of(EventKind.PRODUCER_FENCED, 3, "fenced").with("transactionalId", "a-" + ID_MARK));
        Awaitility.await().until(() -> broker.get(ROOT, "/api/events").body().contains(ID_MARK));
    }

    private static void planMovesOf(String... topics) {
        List<Move> moves = Stream.of(topics)
                .map(topic -> SamplePlans.move(new PartitionId(topic, 0, Uuid.ZERO_UUID), "uneven"))
                .toList();
        broker.node.plans.set(new Plan(
                BalanceMode.ON,
                null,
                moves.stream()
                        .map(move -> new Plan.Moving(
                                move.partition(), move.from(), move.to(), 0, null, SamplePlans.JUST_BEGUN))
                        .toList(),
                moves,
                moves.stream()
                        .map(move -> new Plan.Stuck(move.partition(), move.reason(), "no room"))
                        .toList(),
                List.of(),
                0));
        broker.node.leaders.leads(PartitionId.METADATA, 1, 1, 1);
        broker.node.controller = (ControllerApi) Proxy.newProxyInstance(
                ControllerApi.class.getClassLoader(),
                new Class<?>[] {ControllerApi.class},
                (proxy, method, arguments) -> {
                    throw new AssertionError("unexpected request to the controller");
                });
    }

    /** Adds a member that reads a hidden topic. Java's consumers name their topics in the reason for joining. */
    private static void join(String group) throws Exception {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(300_000)
                .setGroupInstanceId("i-1")
                .setReason("cached metadata has changed to {" + TOPIC_MARK + "=1}");
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[0]));
        String member = ((JoinGroupResponseData) broker.ask(new GroupRequest.Join(join))).memberId();
        Assignment assignment = new Assignment(List.of(
                new org.apache.kafka.common.TopicPartition("own1", 0),
                new org.apache.kafka.common.TopicPartition(TOPIC_MARK, 0)));
        broker.ask(new GroupRequest.Sync(new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setGroupInstanceId("i-1")
                .setGenerationId(1)
                .setAssignments(List.of(new SyncGroupRequestAssignment()
                        .setMemberId(member)
                        .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment)))))));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void reset() {
        broker.reset();
        for (String name : OWN) {
            broker.allow(READ, TOPIC, name);
            broker.allow(READ, GROUP, name);
            broker.allow(DESCRIBE, TRANSACTIONAL_ID, name);
        }
    }

    /** Every page and every reading operation by its path, whole and with one item on a page, and a dry run. */
    private static Map<String, String> responses(String user) throws Exception {
        List<String> paths = new ArrayList<>(PAGES);
        Operation.all().stream()
                .filter(operation ->
                        operation.method().equals("GET") && !operation.path().endsWith("/stream"))
                .map(operation -> operation.pathFor("own1"))
                .forEach(path -> paths.addAll(List.of(path, path + "?limit=1")));
        Map<String, String> responses = new TreeMap<>();
        paths.forEach(path -> responses.put(path, broker.get(user, path).body()));
        responses.put(
                "dry run",
                broker.post(user, "/api/groups/own1/offsets", "{\"to\":0,\"dryRun\":true}")
                        .body());
        for (String stream : List.of("/api/events/stream", "/live/events")) {
            responses.put(stream, firstEvent(user, stream + "?since=1&kind=producer-fenced"));
        }
        return responses;
    }

    private static String firstEvent(String user, String path) throws Exception {
        try (InputStream body = broker.stream(user, path).body()) {
            return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .collect(Collectors.joining("\n"));
        }
    }

    private static List<String> showing(Map<String, String> responses, String mark) {
        return responses.keySet().stream()
                .filter(path -> responses.get(path).contains(mark))
                .toList();
    }

    @Test
    void noResponseContainsAHiddenNameOrSetting() throws Exception {
        Map<String, String> ofRoot = responses(ROOT);
        assertThat(showing(ofRoot, MARK))
                .contains("/api/groups/own1", "/groups/own1", "/metrics", "/events", "/api/events/stream", "dry run");
        assertThat(showing(ofRoot, SETTING_MARK)).contains("/api/topics/own1", "/topics/own1");

        Map<String, String> ofAnna = responses(ANNA);
        assertThat(showing(ofAnna, MARK)).isEmpty();
        assertThat(showing(ofAnna, SETTING_MARK)).isEmpty();
        assertThat(showing(ofAnna, "own1-0")).contains("/api/groups/own1");
    }

    /** As in Kafka, where it allows DescribeLogDirs and ListGroups. Prometheus has no other ACL. */
    @Test
    void describeOnTheClusterShowsTopicsAndGroupsButNoTransactionalIdsOrSettings() throws Exception {
        broker.allow(DESCRIBE, CLUSTER, Permissions.CLUSTER);

        Map<String, String> responses = responses(ANNA);

        assertThat(responses.get("/metrics")).contains("topic=\"" + TOPIC_MARK, "consumergroup=\"a-" + MARK);
        assertThat(showing(responses, "producer-fenced")).contains("/api/events", "/api/events/stream");
        assertThat(showing(responses, ID_MARK)).isEmpty();
        assertThat(showing(responses, SETTING_MARK)).isEmpty();
    }

    @Test
    void thePlanCountsHiddenTopicsButDoesNotNameThem() {
        broker.allow(DESCRIBE, CLUSTER, Permissions.CLUSTER);
        assertThat(broker.get(ROOT, "/api/balance").body()).contains(TOPIC_MARK);
        JsonNode plan = TestNode.json(broker.get(ANNA, "/api/balance"));
        assertThat(plan.findValuesAsText("topic")).containsExactly("own1", "own1", "own1");
        assertThat(plan.at("/totals/moves").asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"groups, name", "transactions, id", "topics, name"})
    void pagesAreFilledWithWhatTheUserMaySee(String list, String field) {
        JsonNode first = TestNode.json(broker.get(ANNA, "/api/" + list + "?limit=2"));
        assertThat(first.findValuesAsText(field)).containsExactly("own1", "own2");
        assertThat(first.at("/next").asText()).isEqualTo("own2");

        JsonNode last = TestNode.json(broker.get(ANNA, "/api/" + list + "?limit=2&after=own2"));
        assertThat(last.findValuesAsText(field)).containsExactly("own3");
        assertThat(last.at("/next").isNull()).isTrue();
    }

    @Test
    void aFilterDoesNotRevealThatATransactionWritesToAHiddenTopic() {
        assertThat(broker.get(ANNA, "/api/transactions?topic=" + TOPIC_MARK).statusCode())
                .isEqualTo(403);
    }

    @Test
    void theSettingsOfATopicNeedDescribeConfigs() {
        assertThat(broker.get(ANNA, "/topics/own1").body())
                .contains("DESCRIBE_CONFIGS")
                .doesNotContain("no settings");

        broker.allow(DESCRIBE_CONFIGS, TOPIC, "own1");
        assertThat(broker.get(ANNA, "/topics/own1").body()).contains(SETTING_MARK);
    }
}
