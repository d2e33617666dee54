package barnabas.management;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.management.groups.GroupsResponder;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 is asked, and has no replicas. Brokers 2 and 3 lead one partition of "orders" each. */
class UsageFiguresTest extends ManagementTestBase {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);
    private static final Uuid ORDERS = new Uuid(7, 1);
    private static final TopicIdPartition FIRST = new TopicIdPartition(ORDERS, 0);
    private static final TopicIdPartition SECOND = new TopicIdPartition(ORDERS, 1);
    private static final Usage.Disk DISK = new Usage.Disk(10L << 30, (6L << 30) - 1, 3072);
    private static final String NOTICE = "▲ No response from broker 3, so figures may be missing.";

    @BeforeEach
    void resetTheCluster() {
        MetadataImage image = Clusters.EMPTY;
        for (BrokerId broker : List.of(ONE, TWO, THREE)) {
            image = image.replay(new MetadataRecord.BrokerRegistered(broker, 5, Uuid.ONE_UUID, "host", 9092, null));
            node.responds(broker, GroupsResponder.NAME, node.responder(ONE, GroupsResponder.NAME));
        }
        node.metadata.publish(image.replay(new MetadataRecord.TopicCreated(
                ORDERS,
                "orders",
                List.of(new PartitionImage(0, List.of(TWO, THREE)), new PartitionImage(1, List.of(TWO, THREE))),
                Map.of())));
        node.usage.put(ONE, new UsageReport(null, Map.of()));
        node.usage.put(TWO, new UsageReport(DISK, Map.of(FIRST, led(4, 1))));
        node.usage.put(THREE, new UsageReport(DISK, Map.of(SECOND, led(4, 2))));
    }

    private static UsageReport.Led led(int epoch, long times) {
        return new UsageReport.Led(epoch, 1024 * times, 1000 * times, 7, 7, 10 * times, 20 * times);
    }

    private static Document page(String path) {
        var response = node.get(server, path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    @Test
    void aTopicHasTheSumsOfItsLeadersAlsoOnAPageWithOnePartition() {
        String sums =
                "{\"partitions\":2,\"records\":3000,\"sizeBytes\":3072,\"bytesInPerSecond\":30,\"bytesOutPerSecond\":60}";
        JsonNode orders = node.json(server, "/api/topics/orders?after=0");

        assertThat(node.json(server, "/api/topics").at("/topics/0/usage")).hasToString(sums);
        assertThat(orders.at("/usage")).hasToString(sums);
        assertThat(orders.at("/silent")).hasToString("[]");
        assertThat(orders.at("/partitions/0/usage/records").asLong()).isEqualTo(2000);
        assertThat(orders.at("/partitions/0/sizeBytes").isNull()).isTrue();
    }

    @Test
    void aPartitionThatTwoLeadersHaveReportedCountsOnceWithTheNewer() {
        node.usage.put(TWO, new UsageReport(DISK, Map.of(FIRST, led(4, 1), SECOND, led(3, 50))));
        node.usage.put(THREE, new UsageReport(DISK, Map.of(FIRST, led(3, 50), SECOND, led(4, 2))));

        assertThat(node.json(server, "/api/topics/orders").at("/usage/records").asLong())
                .isEqualTo(3000);
    }

    @Test
    void brokersHaveTheirDisks() {
        String disk = "{\"sizeBytes\":10737418240,\"usedBytes\":4294967297,\"usedPercent\":41,\"replicaBytes\":3072}";

        assertThat(node.json(server, "/api/brokers").findValues("disk"))
                .extracting(JsonNode::toString)
                .containsExactly("null", disk, disk);
        assertThat(node.json(server, "/api/brokers/2").at("/disk")).hasToString(disk);
        assertThat(node.get(server, "/api/brokers/9").statusCode()).isEqualTo(404);
    }

    @Test
    void theConsoleShowsTheFigures() {
        assertThat(page("/topics").select("tbody .number").eachText())
                .containsExactly("3.0 KiB", "30 B/s", "60 B/s", "3,000", "2", "2");
        Document topic = page("/topics/orders");
        assertThat(topic.select(".figures dd").eachText()).containsExactly("3,000", "3.0 KiB", "30 B/s", "60 B/s");
        assertThat(topic.select("#partitions tbody tr").last().text()).endsWith("2.0 KiB 20 B/s 40 B/s 2,000");
        assertThat(topic.select(".notice")).isEmpty();
        assertThat(page("/").select("#brokers + .wide td:last-child").eachText())
                .containsExactly("–", "41 % of 10 GiB", "41 % of 10 GiB");
        assertThat(page("/brokers/2").select(".figures dd").eachText()).endsWith("41 % of 10 GiB", "3.0 KiB");
    }

    @Test
    void aSilentBrokerIsNamedWhereItMatters() {
        node.usage.remove(THREE);

        for (String path : List.of("/", "/topics", "/topics/orders", "/brokers/3")) {
            assertThat(page(path).select(".notice").text()).as(path).isEqualTo(NOTICE);
        }
        assertThat(page("/brokers/2").select(".notice")).isEmpty();
        assertThat(page("/topics?contains=none").select(".notice")).isEmpty();
        assertThat(page("/topics").select("tbody .number").eachText()).contains("≥ 1,000", "≥ 1.0 KiB");
        assertThat(page("/topics/orders").select("#partitions tbody tr").last().text())
                .endsWith("– – – – – – –");
    }
}
