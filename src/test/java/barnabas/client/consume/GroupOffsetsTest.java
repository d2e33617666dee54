package barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.FakeBrokers;
import barnabas.client.net.ManualLoop;
import barnabas.client.net.Reply;
import barnabas.client.net.TestMetadata;
import barnabas.client.net.TestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupOffsetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop);
    private final List<String> heard = new ArrayList<>();
    private final ConnectionOptions connection = TestOptions.bootstrap(9001, 9002);
    private final Brokers brokers = fake.client(connection, () -> {}, heard);
    private final GroupOffsets offsets = new GroupOffsets(
            loop,
            new Coordinator(
                    brokers,
                    Coordinator.Kind.GROUP,
                    "g",
                    connection.requestTimeout().toMillis(),
                    connection::newRetryBackoff),
            () -> GroupOffsets.Identity.NONE,
            false);
    private int coordinator = 1;

    private final Reply<Map<TopicPartition, OffsetAndMetadata>> reply = new Reply<>() {
        @Override
        public void done(Map<TopicPartition, OffsetAndMetadata> result) {
            heard.add("done " + result.keySet());
        }

        @Override
        public void failed(Failure failure) {
            heard.add("failed " + failure.message());
        }
    };

    /** The first broker does not respond to requests about offsets. */
    @BeforeEach
    void listen() {
        fake.listen(9001, 9002)
                .script(ApiKeys.METADATA, (port, asked) -> TestMetadata.orders(new Uuid(1, 2), 1, 1, 5))
                .script(ApiKeys.FIND_COORDINATOR, (port, asked) -> {
                    FindCoordinatorResponseData response = new FindCoordinatorResponseData();
                    response.coordinators()
                            .add(new FindCoordinatorResponseData.Coordinator()
                                    .setKey("g")
                                    .setNodeId(coordinator));
                    return response;
                })
                .script(ApiKeys.OFFSET_COMMIT, (port, asked) -> port == 9001 ? null : new OffsetCommitResponseData())
                .script(
                        ApiKeys.OFFSET_FETCH,
                        (port, asked) -> port == 9001
                                ? null
                                : new OffsetFetchResponseData()
                                        .setGroups(List.of(new OffsetFetchResponseGroup().setGroupId("g"))));
        brokers.refresh();
        loop.settle();
    }

    private void moveWhileItIsSilent() {
        loop.pass(Duration.ofSeconds(3));
        coordinator = 2;
        loop.pass(Duration.ofSeconds(3));
    }

    @Test
    void aCommitGoesToTheNewCoordinatorWhenTheOldOneDoesNotRespond() {
        offsets.commit(Map.of(ORDERS, new OffsetAndMetadata(7)), TIMEOUT, reply);
        moveWhileItIsSilent();
        assertThat(heard).containsExactly("done [orders-0]");
    }

    @Test
    void offsetsAreFetchedFromTheNewCoordinatorWhenTheOldOneDoesNotRespond() {
        offsets.fetch(Set.of(ORDERS), TIMEOUT, reply);
        moveWhileItIsSilent();
        assertThat(heard).containsExactly("done []");
    }

    @Test
    void aCommitFailsInTimeIfNoCoordinatorResponds() {
        offsets.commit(Map.of(ORDERS, new OffsetAndMetadata(7)), TIMEOUT, reply);
        loop.pass(TIMEOUT.plusSeconds(1));
        assertThat(heard).singleElement().asString().startsWith("failed").contains("did not respond");
    }
}
