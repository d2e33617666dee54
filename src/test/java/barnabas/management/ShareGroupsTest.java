package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MetadataRecord;
import barnabas.model.ShareStatus;
import barnabas.model.ShareStatus.Records;
import barnabas.model.TopicIdPartition;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Share groups in {@code /api}, in the console and in the metrics (rules Q37, Q38). The coordinator is real, and the test
 * answers for the leaders. The group mailers begins at 0 in mails and in letters.
 */
class ShareGroupsTest {
    private static final String MAILERS = "/api/groups/mailers";
    private static final String CAUSE = "the topic <b>dlq.mails</b> does not exist";

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("mails", Map.of());
        broker.topic("letters", Map.of());
        broker.commit("billing", "mails", 0);
        broker.node.metadata.publish(broker.node
                .metadata
                .image()
                .replay(new MetadataRecord.GroupConfigChanged(
                        "mailers", Map.of("errors.deadletterqueue.topic.name", "dlq.mails"))));
        assertThat(seek("mailers", "{\"to\":0,\"share\":true,\"topics\":[\"mails\",\"letters\"]}")
                        .statusCode())
                .isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void onlyTheLeaderOfMailsAnswers() {
        broker.reset();
        broker.node.shareLeaders.statuses.clear();
        leaderOf(
                "mails",
                new ShareStatus(
                        0,
                        100,
                        System.currentTimeMillis() - 60_000,
                        new Records(40, 70, 1, 2, 3, 4, 5),
                        "too many",
                        CAUSE,
                        List.of()));
    }

    private static void leaderOf(String topic, ShareStatus status) {
        broker.node.shareLeaders.statuses.put(
                new TopicIdPartition(broker.node.metadata.image().topic(topic).id(), 0), status);
    }

    private static HttpResponse<String> seek(String group, String body) {
        return broker.post(ROOT, "/api/groups/" + group + "/offsets", body);
    }

    private static JsonNode json(String user, String path) {
        return TestNode.json(broker.get(user, path));
    }

    @Test
    void anOpenPartitionHasItsLagByState() {
        JsonNode group = json(ROOT, MAILERS);
        JsonNode mails = group.at("/share/partitions/1");

        assertThat(group.at("/type").asText()).isEqualTo("share");
        assertThat(group.at("/offsets")).isEmpty();
        assertThat(group.at("/share/deadLetterTopic").asText()).isEqualTo("dlq.mails");
        assertThat(mails.at("/start").asLong()).isEqualTo(40);
        assertThat(mails.at("/lagRecords").asLong()).isEqualTo(45);
        assertThat(mails.at("/oldestSeconds").asDouble()).isBetween(60.0, 360.0);
        assertThat(mails.at("/records").toString())
                .isEqualTo("{\"unread\":30,\"available\":1,\"locked\":2,\"waiting\":3,\"delayed\":4,\"dead\":5}");
        assertThat(mails.at("/deadLettersBlocked").asText()).isEqualTo(CAUSE);
    }

    @Test
    void aPartitionHasALagWithoutConsumersButNotWithoutItsLeader() {
        assertThat(json(ROOT, MAILERS).at("/share/partitions/0/lagRecords").isNull())
                .isTrue();
        assertThat(broker.get(ROOT, "/metrics").body())
                .contains("barnabas_share_partitions_silent{group=\"mailers\",topic=\"letters\"} 1.0")
                .doesNotContain("barnabas_share_lag{group=\"mailers\",topic=\"letters\"}");

        leaderOf("letters", new ShareStatus(0, 7, -1, null, null, null, List.of()));

        assertThat(json(ROOT, MAILERS).at("/share/partitions/0/lagRecords").asLong())
                .isEqualTo(7);
        assertThat(broker.get(ROOT, "/metrics").body())
                .contains("barnabas_share_lag{group=\"mailers\",topic=\"letters\"} 7.0")
                .contains("barnabas_share_oldest_seconds{group=\"mailers\",topic=\"letters\"} 0.0");
    }

    @Test
    void theMetricsHaveStatesProblemsAndAllOutcomes() {
        broker.node.meters.queues().count("mailers", "mails", "timed_out", 3);

        assertThat(broker.get(ROOT, "/metrics").body().lines())
                .contains(
                        "barnabas_share_lag{group=\"mailers\",topic=\"mails\"} 45.0",
                        "barnabas_share_records{group=\"mailers\",state=\"locked\",topic=\"mails\"} 2.0",
                        "barnabas_share_partitions_full{group=\"mailers\",topic=\"mails\"} 1.0",
                        "barnabas_share_partitions_blocked{group=\"mailers\",topic=\"mails\"} 1.0",
                        "barnabas_share_outcomes_total{group=\"mailers\",outcome=\"timed_out\",topic=\"mails\"} 3.0",
                        "barnabas_share_outcomes_total{group=\"mailers\",outcome=\"expired\",topic=\"mails\"} 0.0",
                        "barnabas_share_members{group=\"mailers\"} 0.0")
                .noneMatch(line -> line.contains("consumergroup=\"mailers\""));
    }

    @Test
    void aUserSeesOnlyTheTopicsThatItMayDescribe() {
        broker.allow(AclOperation.DESCRIBE, ResourceType.GROUP, "mailers");
        broker.allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "mails");

        assertThat(broker.get(ANNA, MAILERS).body())
                .contains("\"topic\":\"mails\"", "needs DESCRIBE on the dead-letter topic")
                .doesNotContain("dlq.mails", "\"letters\"");
    }

    @Test
    void aNewShareGroupTakesOverAConsumerGroupAndIsSetAndDeletedLikeOne() {
        broker.commit("old", "letters", 17);

        assertThat(seek("new", "{\"toGroup\":\"old\",\"share\":true}").statusCode())
                .isEqualTo(200);
        assertThat(seek("new", "{\"to\":\"start\"}").body()).contains("\"from\":17,\"to\":0");
        assertThat(json(ROOT, "/api/groups/new").at("/type").asText()).isEqualTo("share");

        assertThat(broker.node
                        .send(broker.request(ROOT, "/api/groups/new").DELETE())
                        .statusCode())
                .isEqualTo(200);
        assertThat(broker.get(ROOT, "/api/groups/new").statusCode()).isEqualTo(404);
    }

    @Test
    void aConsumerGroupDoesNotBecomeAShareGroup() {
        HttpResponse<String> refused = seek("billing", "{\"to\":0,\"share\":true}");

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("Group 'billing' is no share group.");
    }

    @Test
    void theConsoleShowsStatesAndProblemsAsText() {
        Document page = Jsoup.parse(broker.get(ROOT, "/groups/mailers").body());

        assertThat(page.select("#group .notice").eachText())
                .containsExactly(
                        "✕ In mails-0, dead letters cannot be written: " + CAUSE,
                        "▲ In mails-0, no further records are taken in: too many");
        assertThat(page.select("table[aria-labelledby=lag] tbody tr").eachText())
                .satisfiesExactly(
                        letters -> assertThat(letters).isEqualTo("letters-0 – – 0 – the leader does not answer"),
                        mails -> assertThat(mails)
                                .startsWith("mails-0 full blocked 45 ")
                                .endsWith(" 40 100 30 1 2 3 4 5"));
        assertThat(page.select("#redeliver form").attr("action")).isEqualTo("/groups/mailers/redeliver");
        assertThat(Jsoup.parse(broker.get(ROOT, "/groups/billing").body()).select("#redeliver"))
                .isEmpty();
    }
}
