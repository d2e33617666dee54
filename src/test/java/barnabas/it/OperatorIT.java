package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What an operator sees of a broker with passwords: in refusals, in the lag of groups, and in the console. */
class OperatorIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            .with("kafka { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN], insecure = true }")
            .with("management.insecure = true")
            .with("topics.auto-create = false")
            .with("transactions.partitions = 1")
            .with(Users.administrator("apples"));

    private static final Clients clients = new Clients(broker.bootstrap(), login("admin", "apples"));
    private static final ObjectMapper JSON = new ObjectMapper();

    private static Map<String, Object> login(String user, String password) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
    }

    private static CommandRun command(String user, String password, String line) {
        return CommandRun.withInput(
                "a line\n",
                line + " --bootstrap " + broker.bootstrap()
                        + " -X security.protocol=sasl_plaintext -X sasl.mechanisms=PLAIN -X sasl.username=" + user
                        + " -X sasl.password=" + password);
    }

    private static String asAdmin(String line) {
        return command("admin", "apples", line).succeeded();
    }

    /**
     * Partition 0 has a committed and an aborted transaction, and the group has read the first. It has no commit for 1.
     */
    @BeforeAll
    static void fill() throws Exception {
        try (Admin admin = clients.admin();
                Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", "t"))) {
            Users.setPassword(admin, "kim", "pears", ScramMechanism.SCRAM_SHA_512);
            clients.createTopic("orders", 2, 1, Map.of());
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 1, new byte[] {0, 0, 0, 7}, new byte[1]));
            producer.send(new ProducerRecord<>("orders", 0, null, new byte[1]));
            producer.commitTransaction();
            producer.beginTransaction();
            long first = producer.send(new ProducerRecord<>("orders", 0, null, new byte[1]))
                    .get()
                    .offset();
            producer.abortTransaction();
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(first - 1)))
                    .all()
                    .get();
            Awaitility.await("the markers are written")
                    .until(() -> !broker.get("/api/topics/orders/messages").contains("pending"));
        }
    }

    @Test
    void aGroupBeforeMarkersAndAbortedRecordsIsNoSecondBehind() throws Exception {
        JsonNode offset = JSON.readTree(broker.get("/api/groups/billing")).at("/offsets/0");
        assertThat(offset.path("lagRecords").asLong()).isEqualTo(3);
        assertThat(offset.path("lagSeconds").toString()).isEqualTo("0.0");
        assertThat(asAdmin("group lag billing")).containsPattern("orders +0 +\\d+ +\\d+ +3 +0.0");
    }

    @Test
    void partitionsWithoutACommitCountWithAllTheirRecords() throws Exception {
        assertThat(JSON.readTree(broker.get("/api/groups/billing"))
                        .at("/offsets/1/lagRecords")
                        .asLong())
                .isEqualTo(2);
        assertThat(JSON.readTree(broker.get("/api/load"))
                        .at("/brokers/0/groups/0/lagRecords")
                        .asLong())
                .isEqualTo(5);
        assertThat(broker.get("/groups/billing")).contains("no commit");
        assertThat(asAdmin("group lag billing")).containsPattern("orders +1 +no commit +\\d+ +2");
    }

    @Test
    void theNewestMessageIsARecordAndShowsThatItWasAborted() throws Exception {
        assertThat(JSON.readTree(broker.get("/api/topics/orders/messages?partition=0&limit=1"))
                        .findValuesAsText("transaction"))
                .containsExactly("aborted");
        assertThat(JSON.readTree(broker.get("/api/topics/orders/messages?partition=0"))
                        .findValuesAsText("transaction"))
                .containsExactly("committed", "aborted");
        assertThat(broker.get("/topics/orders/messages")).contains(">aborted</span>", "hex</span> 00 00 00 07");
    }

    @Test
    void aSearchSaysWhatItHasLeftOutAndOffersToGoOn() throws Exception {
        clients.createTopic("many", 1, 1, Map.of());
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            IntStream.range(0, 60).forEach(i -> producer.send(new ProducerRecord<>("many", new byte[] {'x'})));
        }
        Matcher older =
                Pattern.compile("id=\"older\" href=\"([^\"]*)\"").matcher(broker.get("/topics/many/messages?filter=x"));
        assertThat(older.find()).isTrue();
        assertThat(broker.get(older.group(1).replace("&amp;", "&")))
                .contains("10 records were searched")
                .doesNotContain("id=\"older\"");
    }

    @Test
    void aScraperThatOffersProtobufFirstGetsText() throws Exception {
        HttpRequest scrape = HttpRequest.newBuilder(broker.management().resolve("/metrics"))
                .header(
                        "Accept",
                        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.7,text/plain;version=0.0.4;q=0.3")
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(scrape, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("barnabas_serving 1");
    }

    @Test
    void aConsumerWaitsForATopicThatItMayReadAndNobodyCreates() {
        asAdmin("acl create --user kim --operation Read --topic later");
        try (Consumer<byte[], byte[]> consumer =
                new Clients(broker.bootstrap(), login("kim", "pears")).consumer(Map.of())) {
            assertThat(consumer.partitionsFor("later")).isEmpty();
        }
    }

    @Test
    void groupsOfBothProtocolsReportWhatTheUserMayDo() throws Exception {
        asAdmin("acl create --user kim --operation Read --group billing --group modern");
        try (Admin kim = new Clients(broker.bootstrap(), login("kim", "pears")).admin();
                Consumer<byte[], byte[]> member =
                        clients.consumer(Map.of("group.id", "modern", "group.protocol", "consumer"))) {
            member.subscribe(List.of("later"));
            for (String group : List.of("billing", "modern")) {
                Awaitility.await().pollInSameThread().ignoreExceptions().untilAsserted(() -> {
                    member.poll(Duration.ZERO);
                    assertThat(kim.describeConsumerGroups(
                                            List.of(group),
                                            new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true))
                                    .all()
                                    .get()
                                    .get(group)
                                    .authorizedOperations())
                            .containsExactlyInAnyOrder(AclOperation.READ, AclOperation.DESCRIBE);
                });
            }
        }
    }

    @Test
    void aRefusalNamesUserOperationAndResource() {
        assertThat(command("kim", "pears", "topic delete orders").err())
                .contains("'kim' needs DELETE on the topic 'orders'");
        assertThat(command("kim", "pears", "produce orders").err())
                .contains("--user kim --operation write --topic orders");
        assertThat(command("kim", "pears", "acl list").err()).contains("'kim' needs DESCRIBE on the cluster");
    }

    @Test
    void anotherProtocolThanThatOfThePortIsNamed() {
        String list = "topic list --bootstrap " + broker.bootstrap();
        assertThat(CommandRun.of(list).err()).contains("requires a password or token", "SASL_PLAINTEXT");
        assertThat(CommandRun.of(list + " -X security.protocol=SSL").err()).contains("does not use TLS");
    }
}
