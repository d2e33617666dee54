package barnabas.gateway.data;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Session;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.CheckedCodecs;
import barnabas.gateway.FirstLeaders;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;

class MetadataHandlerTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final Uuid ORDERS = new Uuid(0, 9);

    private final MetadataCache metadata = new MetadataCache();
    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final List<Integer> answered = new ArrayList<>();
    private final List<Integer> brokers = new ArrayList<>();
    private final MetadataImage image = MetadataImage.EMPTY
            .replay(new BrokerRegistered(ONE, 1, Uuid.ZERO_UUID, "h", 9092, null))
            .replay(new TopicCreated(ORDERS, "orders", List.of(new PartitionImage(0, List.of(ONE))), Map.of()));

    /**
     * If a topic was deleted and created again, its consumers must notice that their old position is beyond the end
     * before there are new records.
     */
    @Test
    void metadataOfANewTopicWaitsForItsLeader() {
        metadata.publish(image, List.of(ORDERS));
        ask();
        assertThat(answered).isEmpty();
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        steps.remove().run();
        assertThat(answered).containsExactly(1);
    }

    @Test
    void metadataOfANewTopicWithoutALeaderIsSentAfterAWhile() {
        metadata.publish(image, List.of(ORDERS));
        ask();
        for (int step = 0; step < 100; step++) {
            assertThat(answered).isEmpty();
            steps.remove().run();
        }
        assertThat(answered).containsExactly(-1);
    }

    @Test
    void metadataOfATopicThatHasLostItsLeaderIsSentAtOnce() {
        metadata.publish(image);
        ask();
        assertThat(answered).containsExactly(-1);
    }

    @Test
    void aNewTopicEntersTheListOfAllWithItsLeadersAndStaysThere() {
        MetadataHandler handler = handler();
        metadata.publish(image, List.of(ORDERS));
        ask(handler, null);
        assertThat(answered).isEmpty();
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        ask(handler, null);
        leaders.leaderless(new PartitionId("orders", 0, ORDERS));
        ask(handler, null);
        assertThat(answered).containsExactly(1, -1);
    }

    @Test
    void aTopicThatTheStartHasReplayedIsListedWithoutALeader() {
        metadata.publish(image, List.of(ORDERS));
        ask(null);
        assertThat(answered).containsExactly(-1);
    }

    private void publishThreeBrokers() {
        metadata.publish(image.replay(new BrokerRegistered(new BrokerId(2), 1, Uuid.ZERO_UUID, "h", 9093, null))
                .replay(new BrokerRegistered(new BrokerId(3), 1, Uuid.ZERO_UUID, "h", 9094, null)));
    }

    @Test
    void clientsDoNotGetTheAddressOfAnOfflineBroker() {
        publishThreeBrokers();
        leaders.offline(3);
        ask();
        assertThat(brokers).containsExactlyInAnyOrder(1, 2);
    }

    /** A transaction of librdkafka 2.14 would wait for good if the broker was the coordinator of its group. */
    @Test
    void clientsOfTopicsGetTheAddressOfALostBrokerForSomeSeconds() {
        publishThreeBrokers();
        leaders.lost(3);
        ask();
        assertThat(brokers).containsExactlyInAnyOrder(1, 2, 3);
    }

    /** An admin client sends some requests to each broker. */
    @Test
    void clientsThatOnlyAskForBrokersDoNotGetTheAddressOfALostBroker() {
        publishThreeBrokers();
        leaders.lost(3);
        ask(List.of());
        assertThat(brokers).containsExactlyInAnyOrder(1, 2);
    }

    /** Otherwise its clients would know only this broker, and wait here until it has a connection again. */
    @Test
    void aBrokerThatIsCutOffNamesAllOthers() {
        publishThreeBrokers();
        leaders.offline(2);
        leaders.offline(3);
        ask();
        assertThat(brokers).containsExactlyInAnyOrder(1, 2, 3);
    }

    /** Clients would wait for the offline brokers, for example when they list the groups of each. */
    @Test
    void theLastOnlineBrokerNamesNoOtherIfTheMetadataNeedsOnlyItself() {
        publishThreeBrokers();
        leaders.leads(PartitionId.METADATA, 1, 1, 1);
        leaders.offline(2);
        leaders.offline(3);
        ask();
        assertThat(brokers).containsExactly(1);
    }

    @Test
    void aResponseWithThousandsOfPartitionsIsBuiltOnAnotherThread() {
        List<PartitionImage> more = IntStream.rangeClosed(1, MetadataHandler.PARTITIONS_INLINE_MAX)
                .mapToObj(number -> new PartitionImage(number, List.of(ONE)))
                .toList();
        metadata.publish(image.replay(new MetadataRecord.PartitionsAdded(ORDERS, more)));

        ask();
        ask(null);

        assertThat(leaders.lookups()).isZero();
        steps.forEach(Runnable::run);
        assertThat(answered).containsExactly(-1, -1);
    }

    /** Requests the metadata, and records the partition's leader of each response in {@link #answered}. */
    private void ask() {
        ask(List.of(new MetadataRequestTopic().setName("orders")));
    }

    private MetadataHandler handler() {
        return new MetadataHandler(
                metadata,
                new MetadataAnswer(leaders),
                null,
                new FirstLeaders(leaders, (after, step) -> steps.add(step)),
                false,
                steps::add);
    }

    private void ask(List<MetadataRequestTopic> topics) {
        ask(handler(), topics);
    }

    private void ask(MetadataHandler handler, List<MetadataRequestTopic> topics) {
        handler.handle(
                new ApiRequest<>(
                        (short) 12,
                        "test",
                        "",
                        InetAddress.getLoopbackAddress(),
                        BrokerImage.MAIN_LISTENER,
                        Session.unlimited(InetAddress.getLoopbackAddress()),
                        Usage.UNLIMITED,
                        new CheckedCodecs(),
                        new MetadataRequestData().setTopics(topics)),
                new Answers());
    }

    private final class Answers implements Reply<MetadataResponseData> {
        @Override
        public void send(MetadataResponseData response) {
            response.brokers().forEach(broker -> brokers.add(broker.nodeId()));
            response.topics()
                    .forEach(topic -> answered.add(topic.partitions().get(0).leaderId()));
        }

        @Override
        public void sendNothing() {}

        @Override
        public void disconnect(String reason) {}

        @Override
        public void refuse(MetadataResponseData response, String reason) {}

        @Override
        public void fail(Throwable cause) {
            throw new AssertionError(cause);
        }

        @Override
        public void execute(Runnable step) {}

        @Override
        public void onDisconnect(Runnable cancel) {}

        @Override
        public void onNext(Runnable answer) {}

        @Override
        public void onClose(Runnable closed) {}

        @Override
        public int recordBytesAvailable() {
            return 0;
        }
    }
}
