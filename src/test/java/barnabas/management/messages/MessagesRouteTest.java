package barnabas.management.messages;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.management.FixedReplica;
import barnabas.management.ManagementServer;
import barnabas.management.TestNode;
import barnabas.management.groups.GroupsResponder;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Broker 2 leads the topic 'notes' and is older than this broker, which has a replica. */
class MessagesRouteTest {
    private static final PartitionId NOTES = new PartitionId("notes", 0, new Uuid(3, 3));
    private static final BrokerId TWO = new BrokerId(2);

    private static TestNode node;
    private static ManagementServer server;

    @BeforeAll
    static void start() throws Exception {
        node = new TestNode("");
        node.metadata.publish(node.metadata
                .image()
                .replay(new TopicCreated(
                        NOTES.topicId(), NOTES.topic(), List.of(new PartitionImage(0, List.of(TWO))), Map.of())));
        node.leaders.leads(NOTES, 2, 1, 2);
        node.responds(TWO, GroupsResponder.NAME, node.responder(new BrokerId(1), GroupsResponder.NAME));
        node.replicas.opened(replica());
        server = node.start(0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** One record at each of the offsets 5 and 6. An election has taken offset 7, and retention the first five. */
    private static Replica replica() {
        ByteBuffer records = RecordBatches.build(BatchFields.at(5, 1), List.of(record("five"), record("six")));
        ByteBuffer election = RecordBatches.leaderChange(7, 2, 0, 2, Set.of(2));
        ByteBuffer log = ByteBuffer.allocate(records.remaining() + election.remaining())
                .put(records)
                .put(election)
                .flip();
        Replica state = new FixedReplica(
                new TopicPartition(NOTES.topic(), 0), NOTES.topicId(), FixedReplica.state(1, true, 8, 5, 8), 1);
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(),
                new Class<?>[] {Replica.class},
                (proxy, method, arguments) -> method.getName().equals("fetch")
                        ? new FetchResult(
                                Errors.NONE,
                                new WireBytes.InMemory(
                                        (long) arguments[0] < 8 ? log.duplicate() : ByteBuffer.allocate(0)),
                                8,
                                8,
                                5,
                                null)
                        : method.invoke(state, arguments));
    }

    private static LogRecord record(String value) {
        return LogRecord.of(1, null, ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theReplicaOfThisBrokerIsReadWhileTheLeaderIsOlder() {
        JsonNode found = node.json(server, "/api/topics/notes/messages");

        assertThat(found.path("messages")).hasSize(2);
        assertThat(found.at("/messages/0/value/text").asText()).isEqualTo("five");
        assertThat(found.path("ended").asText()).isEqualTo("end");
        assertThat(found.at("/reached/0/next").asLong()).isEqualTo(8);
    }

    @Test
    void anOlderLeaderIsNamedInsteadOfLosingTheRecord() {
        assertThat(node.post(server, "/api/topics/notes/messages", "application/json", "{\"value\":\"x\"}")
                        .body())
                .contains("broker 2 leads the partition and has an older version");
    }
}
