package barnabas.client.net;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.net.Brokers.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokersTest {
    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop);
    private final List<String> heard = new ArrayList<>();
    private final Brokers brokers = new Brokers(loop, fake, options(), new Brokers.Listener() {
        @Override
        public void onMetadata() {
            heard.add("metadata");
        }

        @Override
        public void onBroken(Failure failure) {
            heard.add("broken: " + failure.message());
        }
    });

    private static ConnectionOptions options() {
        return TestOptions.bootstrap(9001, 9002);
    }

    private static MetadataResponseData both() {
        MetadataResponseData response = new MetadataResponseData();
        response.brokers()
                .add(new MetadataResponseBroker().setNodeId(1).setHost("h").setPort(9001));
        response.brokers()
                .add(new MetadataResponseBroker().setNodeId(2).setHost("h").setPort(9002));
        return response;
    }

    private Call findCoordinator(long timeoutMs) {
        return Call.of(
                ApiKeys.FIND_COORDINATOR,
                6,
                version -> new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g")),
                timeoutMs,
                new Call.Reply() {
                    @Override
                    public void on(ApiMessage response, short version) {
                        heard.add("answer v" + version);
                    }

                    @Override
                    public void onFailure(RequestFailure failure) {
                        heard.add(failure.kind() + " " + failure.getMessage());
                    }
                });
    }

    /** What the requests have ended with. A request that stalls also makes the client ask for metadata. */
    private List<String> results() {
        return heard.stream().filter(each -> !each.equals("metadata")).toList();
    }

    private void connect() {
        fake.listen(9001, 9002).script(ApiKeys.METADATA, (port, asked) -> both());
        brokers.addTopics(Set.of("orders"));
        loop.settle();
        assertThat(heard).containsExactly("metadata");
        heard.clear();
    }

    @Test
    void aConfiguredAddressReplacesTheAdvertisedOne() {
        var options = TestOptions.bootstrap(Map.of(2, new ConnectionOptions.Address("h", 7002)), 9001);
        var behindATunnel = new Brokers(loop, fake, options, new Brokers.Listener() {
            @Override
            public void onMetadata() {}

            @Override
            public void onBroken(Failure failure) {}
        });
        fake.listen(9001, 7002)
                .script(ApiKeys.METADATA, (port, asked) -> both())
                .script(ApiKeys.FIND_COORDINATOR, (port, asked) -> new FindCoordinatorResponseData());
        behindATunnel.addTopics(Set.of("orders"));
        loop.settle();
        behindATunnel.send(2, Lane.CONTROL, findCoordinator(1000));
        loop.settle();
        assertThat(heard).singleElement().asString().startsWith("answer");
    }

    @Test
    void oneBootstrapAddressThatRespondsIsEnough() {
        fake.listen(9001).script(ApiKeys.METADATA, (port, asked) -> both());
        brokers.addTopics(Set.of("orders"));
        loop.pass(Duration.ofSeconds(2));
        assertThat(heard).isNotEmpty().containsOnly("metadata");
    }

    private static MetadataResponseData at(int firstPort, int secondPort) {
        MetadataResponseData response = both();
        response.brokers().find(1).setPort(firstPort);
        response.brokers().find(2).setPort(secondPort);
        return response;
    }

    @Test
    void bootstrapAddressesAreUsedAgainWhenAllBrokersHaveMoved() {
        fake.listen(9002, 9011, 9012).script(ApiKeys.METADATA, (port, asked) -> at(9011, 9012));
        brokers.addTopics(Set.of("orders"));
        loop.pass(Duration.ofSeconds(2));
        fake.listen(9021, 9022).script(ApiKeys.METADATA, (port, asked) -> at(9021, 9022));
        fake.kill(9011);
        fake.kill(9012);
        brokers.refresh();
        loop.pass(Duration.ofSeconds(15));
        assertThat(brokers.metadata().node(1).port()).isEqualTo(9021);
    }

    @Test
    void metadataRequestsRotateThroughAllBrokers() {
        connect();
        List<Integer> asked = new ArrayList<>();
        fake.script(ApiKeys.METADATA, (port, question) -> {
            asked.add(port);
            return both();
        });
        brokers.send(1, Lane.CONTROL, findCoordinator(60_000));
        brokers.send(2, Lane.CONTROL, findCoordinator(60_000));
        loop.settle();
        fake.next().answer(new FindCoordinatorResponseData());
        fake.next().answer(new FindCoordinatorResponseData());
        for (int i = 0; i < 6; i++) {
            brokers.refresh();
            loop.settle();
        }
        assertThat(asked.subList(2, 6)).contains(9001, 9002);
    }

    @Test
    void theClientFailsWithTheReasonIfNoBrokerEverResponds() {
        brokers.addTopics(Set.of("orders"));
        loop.pass(Duration.ofSeconds(9));
        assertThat(heard).isEmpty();
        loop.pass(Duration.ofSeconds(3));
        assertThat(heard)
                .singleElement()
                .asString()
                .contains("no broker can be reached")
                .contains("refused");
    }

    @Test
    void aRequestUsesTheNewestCommonVersion() {
        connect();
        fake.script(ApiKeys.FIND_COORDINATOR, (port, asked) -> new FindCoordinatorResponseData());
        brokers.send(2, Lane.CONTROL, findCoordinator(1000));
        loop.settle();
        assertThat(heard).containsExactly("answer v6");
    }

    @Test
    void aLostConnectionLeavesTheOutcomeOfItsRequestsUnknown() {
        connect();
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.settle();
        fake.next().cut();
        loop.settle();
        assertThat(heard)
                .singleElement()
                .asString()
                .startsWith("UNKNOWN_OUTCOME")
                .contains("broker=2");
    }

    @Test
    void aRequestWithoutAResponseIsDoneOnlyWhenItHasBeenSent() {
        connect();
        Call asked = findCoordinator(1000);
        fake.stall(true);
        brokers.send(2, Lane.DATA, new Call(asked.api(), asked.versionMax(), asked.body(), 1000, false, asked.reply()));
        loop.pass(Duration.ofMillis(999));
        assertThat(results()).isEmpty();
        fake.stall(false);
        loop.pass(Duration.ofSeconds(2));
        assertThat(results()).containsExactly("answer v6");
    }

    @Test
    void aLateResponseClosesTheConnection() {
        connect();
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.pass(Duration.ofMillis(999));
        assertThat(results()).isEmpty();
        loop.pass(Duration.ofMillis(2));
        assertThat(heard).contains("UNKNOWN_OUTCOME FindCoordinator to broker=2 (h:9002): no response within ms=1000");
        assertThat(brokers.channel(2, Lane.DATA)).isNull();
    }

    @Test
    void attemptsToReachAnOfflineBrokerSlowDownUntilItIsBack() {
        connect();
        fake.kill(2);
        fake.kill(9002);
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.settle();
        assertThat(heard).hasSize(1).first().asString().startsWith("NOT_SENT");
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.pass(Duration.ofMillis(10));
        assertThat(heard)
                .as("no failure before the back-off has passed")
                .doesNotContain("NOT_SENT 2")
                .hasSize(1);
        loop.pass(Duration.ofMillis(100));
        assertThat(heard.stream().filter(each -> each.startsWith("NOT_SENT"))).hasSize(2);
        fake.listen(9002).script(ApiKeys.FIND_COORDINATOR, (port, asked) -> new FindCoordinatorResponseData());
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.settle();
        assertThat(heard).last().isEqualTo("answer v6");
    }

    @Test
    void metadataIsRequestedFromAnotherBrokerWhenOneDoesNotRespond() {
        connect();
        List<Integer> asked = new ArrayList<>();
        fake.script(ApiKeys.METADATA, (port, question) -> {
            asked.add(port);
            return port == 9001 ? null : both();
        });
        brokers.send(1, Lane.DATA, findCoordinator(60_000));
        loop.pass(Duration.ofMillis(499));
        assertThat(asked).isEmpty();
        loop.pass(Duration.ofMillis(10));
        assertThat(asked).containsExactly(9002);
    }

    private static MetadataResponseData onlyTheSecond() {
        MetadataResponseData response = both();
        response.brokers().remove(response.brokers().find(1));
        return response;
    }

    @Test
    void aSilentBrokerLosesAllItsChannelsWhenTheOthersNoLongerListIt() {
        connect();
        fake.script(ApiKeys.FIND_COORDINATOR, (port, asked) -> new FindCoordinatorResponseData());
        brokers.send(1, Lane.QUICK, findCoordinator(60_000));
        loop.settle();
        heard.clear();
        fake.silence(9001);
        brokers.send(1, Lane.CONTROL, findCoordinator(60_000));
        loop.pass(Duration.ofSeconds(4));
        assertThat(results()).as("a broker that is listed may only be slow").isEmpty();

        fake.script(ApiKeys.METADATA, (port, asked) -> onlyTheSecond());
        loop.pass(Duration.ofMillis(100));

        assertThat(results()).singleElement().asString().contains("the cluster no longer lists it");
        assertThat(brokers.channel(1, Lane.QUICK)).isNull();
    }

    @Test
    void aBrokerThatRespondsKeepsItsChannelsAlthoughItIsNotListed() {
        connect();
        brokers.send(1, Lane.DATA, findCoordinator(60_000));
        fake.script(ApiKeys.METADATA, (port, asked) -> onlyTheSecond());
        brokers.refresh();
        loop.pass(Duration.ofMillis(400));
        fake.next().answer(new FindCoordinatorResponseData());
        loop.pass(Duration.ofSeconds(5));

        assertThat(heard).containsExactly("metadata", "answer v6");
        assertThat(brokers.channel(1, Lane.DATA)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuestionForMetadataDoesNotEndASlowRequest(boolean asksBeforeItStalls) {
        fake.listen(9001, 9002).script(ApiKeys.METADATA, (port, asked) -> onlyTheSecond());
        brokers.addTopics(Set.of("orders"));
        loop.settle();
        brokers.send(2, Lane.CONTROL, findCoordinator(60_000));
        loop.settle();
        fake.script(ApiKeys.METADATA, (port, asked) -> null);
        if (asksBeforeItStalls) {
            brokers.refresh();
        }
        loop.pass(Duration.ofSeconds(5));

        fake.next().answer(new FindCoordinatorResponseData());
        loop.settle();

        assertThat(results()).containsExactly("answer v6");
    }

    @Test
    void aFetchStallsOnlyAfterTheTimeThatItMayWait() {
        connect();
        Call.Reply reply = findCoordinator(0).reply();
        brokers.send(
                1,
                Lane.DATA,
                Call.of(ApiKeys.FETCH, 17, any -> new FetchRequestData().setMaxWaitMs(2000), 60_000, reply));
        loop.pass(Duration.ofMillis(2499));
        assertThat(heard).isEmpty();
        loop.pass(Duration.ofMillis(2));
        assertThat(heard).containsExactly("metadata");
    }

    @ParameterizedTest
    @ValueSource(ints = {9001, 9002})
    void aSilentBootstrapAddressCostsHalfASecondAtMost(int silent) {
        fake.listen(9001, 9002).script(ApiKeys.METADATA, (port, asked) -> both());
        fake.silence(silent);
        brokers.addTopics(Set.of("orders"));
        loop.pass(Duration.ofMillis(501));
        assertThat(heard).containsExactly("metadata");
    }

    @Test
    void aSlowBootstrapAddressIsNotGivenUpWhenTheNextOneIsAsked() {
        fake.listen(9001, 9002);
        brokers.addTopics(Set.of("orders"));
        loop.pass(Duration.ofSeconds(3));
        assertThat(fake.unanswered()).as("each address is asked once").isEqualTo(2);

        fake.next().answer(both());
        fake.next().answer(onlyTheSecond());
        loop.settle();

        assertThat(heard).containsExactly("metadata");
        assertThat(brokers.metadata().nodes()).hasSize(2);
    }

    @Test
    void aClosedClientFailsItsRequestsAndConnectsNoMore() {
        connect();
        fake.kill(9002);
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        loop.settle();
        heard.clear();
        brokers.send(2, Lane.DATA, findCoordinator(1000));
        brokers.close();
        assertThat(heard).singleElement().asString().startsWith("NOT_SENT");
        List<Integer> asked = new ArrayList<>();
        fake.listen(9002).script(ApiKeys.METADATA, (port, question) -> {
            asked.add(port);
            return both();
        });
        brokers.send(1, Lane.DATA, findCoordinator(1000));
        loop.pass(Duration.ofSeconds(1));
        brokers.refreshSoon();
        loop.pass(Duration.ofSeconds(1));
        assertThat(asked).isEmpty();
        assertThat(heard).hasSize(2).last().asString().contains("closed");
    }
}
