package barnabas.gateway.data;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Session;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.CheckedCodecs;
import barnabas.gateway.FakeController;
import barnabas.gateway.LeaderWaits;
import barnabas.gateway.Referral;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.queue.SessionEnd;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataHandlerTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final Uuid ORDERS = new Uuid(0, 9);
    private static final Uuid BILLS = new Uuid(0, 10);

    private final MetadataCache metadata = Clusters.newCache();
    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final FakeController controller = new FakeController(metadata, new ReplicaDirectory());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final List<Integer> answered = new ArrayList<>();
    private final List<Integer> brokers = new ArrayList<>();
    private final MetadataImage image = Clusters.EMPTY
            .replay(new BrokerRegistered(ONE, 1, Uuid.ZERO_UUID, "h", 9092, null))
            .replay(new TopicCreated(ORDERS, "orders", List.of(new PartitionImage(0, List.of(ONE))), Map.of()));
    private long waitedNanos;
    private String software = "apache-kafka-java";
    private final List<Referral> referrals = new ArrayList<>();
    private int throttleMs;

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

    /** After a partition without a leader, @platformatic/kafka repeats its batch behind later ones. */
    @Test
    void metadataOfATopicWithAddedPartitionsWaitsForTheirLeaders() {
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        metadata.markPartitionsAdded(List.of(ORDERS));
        metadata.publish(
                image.replay(new MetadataRecord.PartitionsAdded(ORDERS, List.of(new PartitionImage(1, List.of(ONE))))));
        ask();
        assertThat(answered).isEmpty();
        leaders.leads(new PartitionId("orders", 1, ORDERS), 1, 1, 1);
        steps.remove().run();
        assertThat(answered).containsExactly(1);
    }

    @Test
    void aTopicThatIsCreatedWhileTheResponseWaitsIsNotNamedWithoutItsLeader() {
        metadata.publish(image, List.of(ORDERS));
        ask(List.of(new MetadataRequestTopic().setName("orders"), new MetadataRequestTopic().setName("bills")));
        metadata.publish(image.replay(new MetadataRecord.TopicCreated(
                BILLS, "bills", List.of(new PartitionImage(0, List.of(ONE))), Map.of())));
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        steps.remove().run();
        assertThat(answered).containsExactly(1);
    }

    /** Rule C10. */
    @Test
    void aTopicThatOnlyOtherBrokersKnowYetIsNotCalledUnknown() {
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        controller.commitUnnoticed(image);
        ask();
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
        software = ""; // kafkajs sends no name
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

    @ParameterizedTest
    @ValueSource(strings = {"apache-kafka-java", "librdkafka", "kgo"})
    void aClientWithANameGetsANewTopicInTheListOfAllWithoutALeader(String name) {
        software = name;
        MetadataHandler handler = handler();
        metadata.publish(image, List.of(ORDERS));
        ask(handler, null);
        assertThat(answered).containsExactly(-1);
    }

    @Test
    void aTopicThatTheStartHasReplayedIsListedWithoutALeader() {
        software = "";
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
    @ParameterizedTest
    @ValueSource(strings = {"librdkafka", "confluent-kafka-python", "karafka"})
    void librdkafkaGetsTheAddressOfALostBrokerForSomeSeconds(String name) {
        software = name;
        publishThreeBrokers();
        leaders.lost(3);
        ask();
        assertThat(brokers).containsExactlyInAnyOrder(1, 2, 3);
    }

    /** The share consumer of kafka-clients 4.4 keeps a leader as long as its broker is listed. */
    @Test
    void otherClientsDoNotGetTheAddressOfALostBroker() {
        publishThreeBrokers();
        leaders.lost(3);
        ask();
        assertThat(brokers).containsExactlyInAnyOrder(1, 2);
    }

    /** An admin client sends some requests to each broker. */
    @Test
    void clientsThatOnlyAskForBrokersDoNotGetTheAddressOfALostBroker() {
        software = "librdkafka";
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

    /** Java's clients ask for metadata only where they have a connection. */
    @Test
    void aBrokerThatIsCutOffAnswersAndRefersTheClientIfItLacksALeader() {
        publishThreeBrokers();
        leaders.offline(2);
        ask();
        assertThat(referrals).as("with a majority").isEmpty();
        leaders.offline(3);
        ask(List.of());
        assertThat(referrals).as("if no leader is asked for").isEmpty();

        ask();

        assertThat(answered).containsExactly(-1, -1);
        assertThat(referrals).containsExactly(Referral.NO_MAJORITY);
    }

    /** Java's consumer would reconnect for its next fetch, and then ask here again. */
    @Test
    void aBrokerThatIsCutOffThrottlesJavaClientsToWhichItNamesNoLeader() {
        publishThreeBrokers();
        leaders.offline(2);
        ask();
        assertThat(throttleMs).as("with a majority").isZero();

        leaders.offline(3);
        ask();
        assertThat(throttleMs).isEqualTo(500);

        software = "librdkafka";
        ask();
        assertThat(throttleMs).as("for another client").isZero();
    }

    @Test
    void aBrokerThatIsCutOffDoesNotThrottleAClientThatStillHasALeader() {
        leaders.offline(2);
        leaders.offline(3);
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        askForPartitionOn(1, 2, 3);
        answered.clear();

        ask(List.of(new MetadataRequestTopic().setName("orders"), new MetadataRequestTopic().setName("bills")));

        assertThat(answered).containsExactly(1, -1);
        assertThat(throttleMs).isZero();
    }

    @Test
    void aBrokerThatIsCutOffKeepsTheConnectionIfItKnowsTheLeaders() {
        publishThreeBrokers();
        leaders.offline(2);
        leaders.offline(3);
        leaders.leads(new PartitionId("orders", 0, ORDERS), 1, 1, 1);
        ask();
        assertThat(answered).containsExactly(1);
        assertThat(referrals).isEmpty();
    }

    /** Brokers 1, 4 and 5 are a majority of the cluster, but not of the partition. */
    @Test
    void aBrokerThatIsCutOffFromMostReplicasNamesThemAndRefersTheClient() {
        MetadataImage five = image;
        for (int broker = 2; broker <= 5; broker++) {
            five = five.replay(new BrokerRegistered(new BrokerId(broker), 1, Uuid.ZERO_UUID, "h", 9092, null));
        }
        PartitionImage partition = new PartitionImage(0, List.of(ONE, new BrokerId(2), new BrokerId(3)));
        metadata.publish(five.replay(new TopicCreated(BILLS, "bills", List.of(partition), Map.of())));
        leaders.offline(2);
        leaders.offline(3);

        ask(List.of(new MetadataRequestTopic().setName("bills")));

        assertThat(brokers).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        assertThat(referrals).containsExactly(Referral.REPLICAS_OUT_OF_REACH);
        assertThat(throttleMs)
                .as("the broker may lead other topics of the client")
                .isZero();
    }

    private void askForPartitionOn(Integer... replicas) {
        publishThreeBrokers();
        PartitionImage partition =
                new PartitionImage(0, Stream.of(replicas).map(BrokerId::new).toList());
        metadata.publish(metadata.image().replay(new TopicCreated(BILLS, "bills", List.of(partition), Map.of())));
        ask(List.of(new MetadataRequestTopic().setName("bills")));
    }

    @Test
    void metadataWaitsForTheElectionAfterTheLossOfABroker() {
        leaders.lost(3);
        askForPartitionOn(3, 2, 1);
        assertThat(answered).isEmpty();
        leaders.leads(new PartitionId("bills", 0, BILLS), 2, 2, 1, 2);
        steps.remove().run();
        assertThat(answered).containsExactly(2);
    }

    @Test
    void metadataWaitsForAnElectionForHalfASecondAtMost() {
        leaders.lost(3);
        askForPartitionOn(3, 2, 1);
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
        assertThat(answered).containsExactly(-1);
        assertThat(Duration.ofNanos(waitedNanos)).hasMillis(500);
    }

    /** The link has ended, but the broker has not refused a new connection yet. Clients ask at just this moment. */
    @Test
    void metadataAlsoWaitsWhileTheLostBrokerStillCountsAsTheLeader() {
        PartitionId bills = new PartitionId("bills", 0, BILLS);
        leaders.leads(bills, 3, 1, 3, 2, 1);
        leaders.lost(3);
        askForPartitionOn(3, 2, 1);
        assertThat(answered).isEmpty();

        leaders.leads(bills, 2, 2, 2);
        steps.remove().run();

        assertThat(answered).containsExactly(2);
    }

    @Test
    void aClientThatNoticesADeathBeforeThisBrokerGetsTheNextLeader() {
        PartitionId bills = new PartitionId("bills", 0, BILLS);
        leaders.leads(bills, 3, 1, 3, 2, 1);
        CompletableFuture<Void> ping = leaders.holdEcho(3);
        askForPartitionOn(3, 2, 1);
        steps.clear(); // the time limit of the ping

        leaders.lost(3);
        ping.complete(null);
        steps.remove().run();
        assertThat(answered).isEmpty();

        leaders.leads(bills, 2, 2, 2);
        steps.remove().run();
        assertThat(answered).containsExactly(2);
    }

    @Test
    void metadataNamesASilentLeaderAfterATenthOfASecond() {
        leaders.leads(new PartitionId("bills", 0, BILLS), 3, 1, 3, 2, 1);
        CompletableFuture<Void> ping = leaders.holdEcho(3);
        askForPartitionOn(3, 2, 1);

        steps.remove().run();

        assertThat(ping).isNotDone();
        assertThat(answered).containsExactly(3);
        assertThat(waitedNanos).isEqualTo(100_000_000);
    }

    @Test
    void metadataDoesNotWaitForAPartitionThatHasLostItsMajority() {
        leaders.lost(3);
        askForPartitionOn(3, 2);
        assertThat(answered).containsExactly(-1);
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
                controller,
                new LeaderWaits(
                        leaders,
                        (after, step) -> {
                            waitedNanos += after.toNanos();
                            steps.add(step);
                        },
                        () -> waitedNanos),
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
                        software,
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
            throttleMs = response.throttleTimeMs();
            response.brokers().forEach(broker -> brokers.add(broker.nodeId()));
            response.topics()
                    .forEach(topic ->
                            topic.partitions().stream().findFirst().ifPresent(first -> answered.add(first.leaderId())));
        }

        @Override
        public void sendNothing() {}

        @Override
        public void disconnect(String reason) {}

        @Override
        public void refuse(MetadataResponseData response, String reason) {}

        @Override
        public void refer(Referral referral) {
            referrals.add(referral);
        }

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
        public void holdShareSession(Consumer<SessionEnd> end) {}

        @Override
        public int recordBytesAvailable() {
            return 0;
        }
    }
}
