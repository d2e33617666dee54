package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.access.Acl;
import barnabas.controller.ControllerApi;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.ConfigUpdates;
import barnabas.metadata.Decision;
import barnabas.metadata.MetadataRecord;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.quota.QuotaEntity;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms for settings and the lists of clients, with the real decisions on settings and with ACLs. */
class ConsoleTasksTest {
    private static final String MARKUP = "<b>\"&";
    private static final String SETTINGS = "/topics/orders/settings";

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("orders", Map.of());
        broker.node.controller = (ControllerApi) Proxy.newProxyInstance(
                ConsoleTasksTest.class.getClassLoader(),
                new Class<?>[] {ControllerApi.class},
                (proxy, method, arguments) -> method.getName().equals("onBehalfOf")
                        ? proxy
                        : CompletableFuture.completedFuture(
                                decide((ConfigChanges) ((List<?>) arguments[0]).get(0), (boolean) arguments[1])));
    }

    private static List<Outcome> decide(ConfigChanges changes, boolean validateOnly) {
        Decision<List<Outcome>> decision = new ConfigUpdates(
                        broker.node.metadata.image(), Map.of(), id -> OptionalInt.empty())
                .decide(List.of(changes), validateOnly);
        decision.records().forEach(ConsoleTasksTest::apply);
        return decision.answer();
    }

    private static void apply(MetadataRecord record) {
        broker.node.metadata.publish(broker.node.metadata.image().replay(record));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void reset() {
        broker.reset();
        decide(new ConfigChanges(ConfigChanges.Target.TOPIC, "orders", List.of(), true), false);
    }

    private static Map<String, String> configs() {
        return broker.node.metadata.image().topic("orders").configs();
    }

    private static Document page(String user, String path) {
        return Jsoup.parse(broker.get(user, path).body());
    }

    /** Sends a form as a browser does, after typing into some fields. */
    private static HttpResponse<String> submit(String user, Element form, Map<String, String> typed) {
        String body = form.select("input").stream()
                .map(field -> field.attr("name") + "="
                        + URLEncoder.encode(
                                typed.getOrDefault(field.attr("name"), field.val()), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return broker.node.post(
                broker.server,
                form.attr("action"),
                "application/x-www-form-urlencoded",
                body,
                Map.of("Authorization", user, "Sec-Fetch-Site", "same-origin"));
    }

    private static Element settingsForm() {
        return page(ROOT, SETTINGS).getElementById("configure");
    }

    @Test
    void theApiTakesUnitsAndReturnsKafkasNumbersBesideTheBrokersDefault() {
        JsonNode changed = TestNode.json(
                broker.post(ROOT, "/api/topics/orders/configs", "{\"configs\":{\"retention.ms\":\"12h\"}}"));

        assertThat(changed.path("configs"))
                .map(JsonNode::toString)
                .contains("{\"name\":\"retention.ms\",\"value\":\"43200000\",\"defaultValue\":\"259200000\","
                        + "\"meaning\":\"The age from which segments are deleted. -1: no limit.\",\"hasEffect\":true}");
        broker.post(ROOT, "/api/topics/orders/configs", "{\"configs\":{\"retention.ms\":null}}");
        assertThat(configs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "retention.ms | \"7 weeks\"",
                "retention.ms | -5",
                "retension.ms | 5",
                "retension.ms | null",
                "cleanup.policy | [\"compact\"]",
                "segment.bytes | \"1 KiB\""
            })
    void aRefusalNamesItsSettingAndChangesNoOther(String name, String value) {
        HttpResponse<String> refused = broker.post(
                ROOT,
                "/api/topics/orders/configs",
                "{\"configs\":{\"delete.retention.ms\":\"1h\",\"" + name + "\":" + value + "}}");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(TestNode.json(refused).path("field").asText()).isEqualTo(name);
        assertThat(TestNode.json(refused).path("error").asText()).contains(name);
        assertThat(configs()).isEmpty();
    }

    @Test
    void aDryRunSaysWhatMayBeDeletedAndAMisspeltOneChangesNothingEither() {
        assertThat(broker.post(ROOT, "/api/cluster/configs", "{\"configs\":{\"log.retention.ms\":7},\"dryRun\":true}")
                        .body())
                .contains("log.retention.ms has no unit");
        assertThat(broker.post(
                                ROOT,
                                "/api/topics/orders/configs",
                                "{\"configs\":{\"retention.ms\":7},\"dry_run\":true}")
                        .body())
                .contains("Write dryRun instead of dry_run");
        assertThat(broker.post(ROOT, "/api/topics/orders/configs?dryRun=true", "{\"configs\":{\"retention.ms\":7}}")
                        .body())
                .contains("reads no query");
        assertThat(broker.post(ROOT, "/api/topics/orders/empty?dryRun=true", "{}")
                        .body())
                .contains("reads no query");

        assertThat(configs()).isEmpty();
        assertThat(broker.node.metadata.image().clusterConfigs()).isEmpty();
    }

    @Test
    void aShorterRetentionOfANewTopicWaitsForItsFirstLeaderInsteadOfAsking() throws Exception {
        broker.topic("new", Map.of());
        PartitionId partition = new PartitionId(
                "new", 0, broker.node.metadata.image().topic("new").id());
        broker.node.leaders.leaderless(partition);
        int lookupsBefore = broker.node.leaders.lookups();

        CompletableFuture<HttpResponse<String>> change = CompletableFuture.supplyAsync(
                () -> broker.post(ROOT, "/api/topics/new/configs", "{\"configs\":{\"retention.ms\":\"12h\"}}"));
        await().until(() -> change.isDone() || broker.node.leaders.lookups() > lookupsBefore);
        broker.node.leaders.leads(partition, 1, 1, 1);

        assertThat(change.get().statusCode()).as(change.get().body()).isEqualTo(200);
    }

    @Test
    void aSingleBrokerOffersTheReplicationFactorThatANewTopicGets() {
        assertThat(TestNode.json(broker.get(ROOT, "/api/topic-defaults"))
                        .path("replicationFactor")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void aQueueWithoutSettingsOrMembersLeadsToItsSettings() {
        assertThat(page(ROOT, "/groups/mailers").select("main a").eachAttr("href"))
                .contains("/groups/mailers/settings");
    }

    @Test
    void savingKeepsWhatSomebodyElseHasChangedMeanwhile() {
        submit(ROOT, settingsForm(), Map.of("retention.ms", "1d", "segment.ms", "1h"));
        Element opened = settingsForm();
        submit(ROOT, settingsForm(), Map.of("retention.ms", "2d", "cleanup.policy", "compact"));

        assertThat(submit(ROOT, opened, Map.of("segment.ms", "", "retention.bytes", "1 GiB"))
                        .statusCode())
                .isEqualTo(303);
        assertThat(configs())
                .isEqualTo(Map.of(
                        "retention.ms", "172800000", "cleanup.policy", "compact", "retention.bytes", "1073741824"));
    }

    @Test
    void aRefusedFormKeepsItsTextAndSavesAllOfItAtTheSecondAttempt() {
        String wrong = MARKUP + "\u200d";
        HttpResponse<String> refused = submit(ROOT, settingsForm(), Map.of("retention.ms", "1d", "segment.ms", wrong));
        Document again = Jsoup.parse(refused.body());

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(again.select("[aria-invalid]").eachAttr("value")).containsExactly(wrong);
        assertThat(again.select("#fault").text()).contains("segment.ms: '" + MARKUP);
        assertThat(again.select("details [aria-invalid], main b")).isEmpty();

        submit(ROOT, again.getElementById("configure"), Map.of("segment.ms", "1h"));
        assertThat(configs()).isEqualTo(Map.of("retention.ms", "86400000", "segment.ms", "3600000"));
    }

    @Test
    void aUserWithoutTheAclSeesWhyInPlaceOfEachForm() {
        broker.allow(DESCRIBE, TOPIC, "orders");
        assertThat(page(ANNA, SETTINGS).select(".refused").eachText())
                .containsExactly(
                        "anna needs an ACL for DESCRIBE_CONFIGS on TOPIC 'orders'.",
                        "anna needs an ACL for ALTER on TOPIC 'orders'.",
                        "anna needs an ACL for DELETE on TOPIC 'orders'.",
                        "anna needs an ACL for DELETE on TOPIC 'orders'.");
        assertThat(page(ANNA, SETTINGS).select("form")).isEmpty();

        broker.allow(ALTER_CONFIGS, TOPIC, "orders");
        assertThat(page(ANNA, SETTINGS).select("form button").eachText()).containsExactly("Save");
        assertThat(page(ANNA, "/access/acls").select(".refused").text())
                .isEqualTo("anna needs an ACL for DESCRIBE on the cluster.");
    }

    @Test
    void aFormThatWasOpenedBeforeTheAclWasTakenAwayChangesNothing() {
        broker.allow(DESCRIBE, TOPIC, "orders");
        HttpResponse<String> refused = submit(ANNA, settingsForm(), Map.of("retention.ms", "1d"));

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(Jsoup.parse(refused.body()).select("#fault").text())
                .endsWith("anna needs an ACL for ALTER_CONFIGS on TOPIC 'orders'.");
        assertThat(configs()).isEmpty();
    }

    @Test
    void aUserWhoMayNotSeeTheBrokersGetsTheFormForANewTopicWithoutDefaults() {
        assertThat(page(ROOT, "/new-topic").select(".default").eachText()).contains("Default: 3d");
        Document form = page(ANNA, "/new-topic");
        assertThat(form.select(".default")).isEmpty();

        Document refused = Jsoup.parse(submit(ANNA, form.getElementById("create"), Map.of("name", "notes"))
                .body());
        assertThat(refused.select("#name[aria-invalid] + #fault").text())
                .endsWith("anna needs an ACL for CREATE on TOPIC 'notes'.");
    }

    @Test
    void usersAclsAndQuotasAreListedInPagesAndStayText() {
        for (String user : List.of(MARKUP, "kim")) {
            apply(new MetadataRecord.UserCredentialSet(user, "SCRAM-SHA-256", SecuredNode.credential("plums")));
            apply(new MetadataRecord.AclCreated(new Acl(
                    TOPIC, PatternType.PREFIXED, MARKUP, "User:" + user, "*", DESCRIBE, AclPermissionType.DENY)));
            apply(new MetadataRecord.QuotasChanged(
                    new QuotaEntity(user, QuotaEntity.DEFAULT, null), Map.of("producer_byte_rate", 1048576.0)));
        }

        assertThat(page(ROOT, "/access").select("tbody tr").eachText())
                .containsExactly(
                        MARKUP + " SCRAM-SHA-256 (8,192 iterations) ACLs", "kim SCRAM-SHA-256 (8,192 iterations) ACLs");
        assertThat(page(ROOT, "/access/acls?contains=kim").select("tbody tr").eachText())
                .containsExactly("User:kim ✕ DENY DESCRIBE TOPIC " + MARKUP + " prefix *");
        assertThat(page(ROOT, "/access/quotas").select("tbody tr").first().text())
                .isEqualTo(MARKUP + " default – producer_byte_rate 1.0 MiB/s");
        for (String list : List.of("users", "acls", "quotas")) {
            String next = TestNode.json(broker.get(ROOT, "/api/" + list + "?limit=1"))
                    .path("next")
                    .asText();
            JsonNode rest = TestNode.json(
                    broker.get(ROOT, "/api/" + list + "?after=" + URLEncoder.encode(next, StandardCharsets.UTF_8)));
            assertThat(rest.path(list)).singleElement().asString().contains("kim");
        }
    }

    @Test
    void theFindingsNameProblemsWithTheirAdvice() {
        JsonNode found = TestNode.json(broker.get(ROOT, "/api/doctor"));

        assertThat(found.path("healthy").asBoolean()).isFalse();
        assertThat(found.findValuesAsText("what"))
                .contains("controller", "partitions", "disk of broker 1", "clock of broker 1", "security");
        assertThat(page(ROOT, "/doctor").select(".finding.bad").text()).contains("security: the port is open");
    }
}
