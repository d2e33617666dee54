package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.partition.MemoryReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** Clients that are faster or slower than the broker. The memory that the broker uses for them is bounded. */
class BackPressureTest {
    private static final int MIB = 1 << 20;

    private static Limits limits(long inflightBytes, int requestsInFlight, Duration writeTimeout) {
        return new Limits(
                4 * MIB,
                200,
                200,
                inflightBytes,
                requestsInFlight,
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                writeTimeout);
    }

    private static void fill(TestBroker broker, RawClient client, String topic, int mebibytes) {
        broker.createTopic(topic, 1);
        for (int i = 0; i < mebibytes; i++) {
            client.send(ApiKeys.PRODUCE, 9, i, GatewayProtocolTest.produce(topic, 0, 1, "x".repeat(MIB)));
            client.receive(9, i, new ProduceResponseData());
        }
    }

    private static void roundTrip(RawClient client) {
        client.send(ApiKeys.API_VERSIONS, 0, 7, new ApiVersionsRequestData());
        client.receive(0, 7, new ApiVersionsResponseData());
    }

    private static FetchRequestData oneMebibyte(String topic) {
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(MIB);
        return GatewayProtocolTest.fetch(0, topic, partition);
    }

    @Test
    void fetchesOfASlowReaderWaitWhileItsSocketIsFull() {
        try (TestBroker broker = new TestBroker(limits(64L * MIB, 64, Duration.ofMinutes(1)));
                RawClient other = broker.connect();
                RawClient slow = new RawClient(broker.port(), 64 << 10)) {
            fill(broker, other, "big", 1);
            int requests = 60;
            for (int i = 0; i < requests; i++) {
                slow.send(ApiKeys.FETCH, 11, i, oneMebibyte("big"));
            }
            for (int i = 0; i < 200; i++) {
                roundTrip(other); // enough time to serve all sixty requests, if they did not wait
            }
            for (int i = 0; i < requests; i++) {
                // The socket buffers about 4 MiB, and one response is being written.
                assertThat(broker.replica("big", 0).fetches()).isLessThan(i + 16);
                slow.receive(11, i, new FetchResponseData());
            }
        }
    }

    @Test
    void aClientThatReadsNoResponsesIsDisconnectedWhenMemoryIsScarce() {
        try (TestBroker broker = new TestBroker(limits(2L * MIB, 64, Duration.ofMillis(300)));
                RawClient other = broker.connect();
                RawClient stuck = new RawClient(broker.port(), 64 << 10)) {
            fill(broker, other, "big", 1);
            for (int i = 0; i < 30; i++) {
                stuck.send(ApiKeys.FETCH, 11, i, oneMebibyte("big"));
            }
            await("the client is disconnected")
                    .until(() -> broker.logLines().stream().anyMatch(line -> line.contains("has read no response")));
            roundTrip(other);
        }
    }

    /** Java consumers do this when they work for a long time between two polls. */
    @Test
    void aClientThatPausesGetsItsResponsesLater() {
        try (TestBroker broker = new TestBroker(limits(64L * MIB, 64, Duration.ofMillis(1)));
                RawClient other = broker.connect();
                RawClient busy = new RawClient(broker.port(), 64 << 10)) {
            fill(broker, other, "big", 1);
            for (int i = 0; i < 30; i++) {
                busy.send(ApiKeys.FETCH, 11, i, oneMebibyte("big"));
            }
            await("the timeouts are checked")
                    .pollDelay(Duration.ofMillis(2_500))
                    .until(() -> true);
            for (int i = 0; i < 30; i++) {
                assertThat(busy.receive(11, i, new FetchResponseData()).errorCode())
                        .isZero();
            }
        }
    }

    @Test
    void unsentResponsesOfAllConnectionsTogetherAreBounded() {
        try (TestBroker broker = new TestBroker(limits(8L * MIB, 64, Duration.ofMinutes(1)));
                RawClient other = broker.connect()) {
            fill(broker, other, "big", 8);
            int before = broker.replica("big", 0).fetches();
            List<RawClient> slow = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                RawClient client = new RawClient(broker.port(), 64 << 10);
                slow.add(client);
                var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(8 * MIB);
                FetchRequestData all =
                        GatewayProtocolTest.fetch(0, "big", partition).setMaxBytes(8 * MIB);
                client.send(ApiKeys.FETCH, 11, 1, all);
            }
            await("all requests are served")
                    .until(() -> broker.replica("big", 0).fetches() == before + 10);
            long bytes = 0;
            for (RawClient client : slow) {
                bytes += client.receive().remaining();
                client.close();
            }
            // Responses may use 4 MiB, and each of them a quarter of that. Without a limit, it would be 80 MiB.
            assertThat(bytes).isBetween(2L * MIB, 30L * MIB);
        }
    }

    /**
     * Responds to the first request only when the test says so. All later responses, of 30 KB each, have to wait for
     * it.
     */
    private static final class Slow implements ApiHandler<MetadataRequestData, MetadataResponseData> {
        private final List<Reply<MetadataResponseData>> first = new CopyOnWriteArrayList<>();
        private final AtomicInteger others = new AtomicInteger();

        @Override
        public ApiKeys api() {
            return ApiKeys.METADATA;
        }

        @Override
        public void handle(ApiRequest<MetadataRequestData> request, Reply<MetadataResponseData> reply) {
            if (request.body().allowAutoTopicCreation()) {
                first.add(reply);
            } else {
                others.incrementAndGet();
                reply.send(new MetadataResponseData().setClusterId("x".repeat(30_000)));
            }
        }
    }

    @Test
    void connectionsWithWaitingResponsesAreNotServedWhileThereAreTooMany() {
        Slow handler = new Slow();
        // Responses may use 512 KiB, which is enough for 18 of them.
        try (TestBroker broker = new TestBroker(limits(MIB, 64, Duration.ofMinutes(1)), List.of(handler));
                RawClient reader = broker.connect()) {
            List<RawClient> slow = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                RawClient client = broker.connect();
                slow.add(client);
                for (int request = 0; request <= 30; request++) {
                    client.send(
                            ApiKeys.METADATA,
                            9,
                            request,
                            new MetadataRequestData().setAllowAutoTopicCreation(request == 0));
                }
            }
            await("the budget is used up").until(() -> handler.first.size() == 5 && handler.others.get() >= 18);
            for (int i = 0; i < 200; i++) {
                roundTrip(reader); // a client that reads its responses is still served
            }
            assertThat(handler.others).hasValueLessThan(18 + 5 + 1);

            handler.first.forEach(reply -> reply.send(new MetadataResponseData()));
            for (RawClient client : slow) {
                for (int request = 0; request <= 30; request++) {
                    client.receive(9, request, new MetadataResponseData());
                }
                client.close();
            }
        }
    }

    @Test
    void theRequestsInFlightOfOneConnectionAreLimited() {
        try (TestBroker broker = new TestBroker(limits(64L * MIB, 8, Duration.ofMinutes(1)));
                RawClient other = broker.connect();
                RawClient eager = broker.connect()) {
            broker.createTopic("held", 1);
            broker.replica("held", 0).mode(MemoryReplica.Mode.HOLD);
            for (int i = 0; i < 40; i++) {
                eager.send(ApiKeys.PRODUCE, 9, i, GatewayProtocolTest.produce("held", 0, 1, "a"));
            }
            await("eight requests arrive").until(() -> broker.replica("held", 0).appends() == 8);
            for (int i = 0; i < 50; i++) {
                roundTrip(other);
            }
            assertThat(broker.replica("held", 0).appends()).isEqualTo(8);
            broker.replica("held", 0).commitHeld();
            for (int i = 0; i < 40; i++) {
                eager.receive(9, i, new ProduceResponseData());
            }
        }
    }

    @Test
    void requestsOfAllConnectionsTogetherAreBoundedAndServedInTheEnd() {
        // Requests may use 4 MiB, which is enough for two of them.
        try (TestBroker broker = new TestBroker(limits(8L * MIB, 8, Duration.ofMinutes(1)));
                RawClient first = broker.connect()) {
            broker.createTopic("held", 1);
            roundTrip(first);
            broker.replica("held", 0).mode(MemoryReplica.Mode.HOLD);
            List<RawClient> producers = new ArrayList<>();
            List<CompletableFuture<Void>> sends = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                RawClient client = broker.connect();
                producers.add(client);
                sends.add(CompletableFuture.runAsync(() -> client.send(
                        ApiKeys.PRODUCE, 9, 1, GatewayProtocolTest.produce("held", 0, 1, "x".repeat(2 * MIB)))));
            }
            await("the budget is used up").until(() -> broker.replica("held", 0).appends() >= 1);
            await("no more requests are read")
                    .during(Duration.ofMillis(300))
                    .until(() -> broker.replica("held", 0).appends() <= 3);
            broker.replica("held", 0).commitHeld();
            producers.forEach(client -> client.receive(9, 1, new ProduceResponseData()));
            sends.forEach(CompletableFuture::join);
            roundTrip(first);
            producers.forEach(RawClient::close);
        }
    }

    @Test
    void memoryThatWasTakenAheadForLargeRequestsIsReleased() {
        byte[] request =
                RawClient.frame(ApiKeys.PRODUCE, 9, 1, GatewayProtocolTest.produce("big", 0, 1, "x".repeat(MIB)));
        try (TestBroker broker = new TestBroker(limits(8L * MIB, 8, Duration.ofMinutes(1)))) {
            broker.createTopic("big", 1);
            for (int i = 0; i < 10; i++) {
                try (RawClient client = broker.connect()) {
                    client.send(request).send(request);
                    client.receive(9, 1, new ProduceResponseData());
                    client.receive(9, 1, new ProduceResponseData());
                    client.send(Arrays.copyOf(request, 100));
                }
            }
            assertThat(broker.replica("big", 0).appends()).isEqualTo(20);
        }
    }

    @Test
    void aClientThatStallsInARequestIsDisconnectedWhenOthersWaitForMemory() {
        Limits limits = new Limits(
                4 * MIB,
                200,
                200,
                MIB,
                8,
                Duration.ofMinutes(1),
                Duration.ofSeconds(10),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1));
        byte[] request = RawClient.frame(
                ApiKeys.PRODUCE, 9, 1, GatewayProtocolTest.produce("orders", 0, 1, "x".repeat(2 * MIB)));
        try (TestBroker broker = new TestBroker(limits);
                RawClient stalled = broker.connect();
                RawClient other = broker.connect()) {
            stalled.send(Arrays.copyOf(request, request.length - 1));
            await("the client is disconnected").until(() -> {
                roundTrip(other);
                return broker.logLines().stream().anyMatch(line -> line.contains("while others waited for memory"));
            });
            assertThat(stalled.isClosedByBroker()).isTrue();
            roundTrip(other);
        }
    }

    @Test
    void aThousandSilentConnectionsDoNotAffectOthers() {
        Limits limits = new Limits(
                4 * MIB,
                2_000,
                2_000,
                16L * MIB,
                8,
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1));
        try (TestBroker broker = new TestBroker(limits)) {
            List<RawClient> silent = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                silent.add(broker.connect());
            }
            try (RawClient talking = broker.connect()) {
                roundTrip(talking);
            }
            assertThat(broker.logLines()).isEmpty();
            silent.forEach(RawClient::close);
        }
    }

    @Test
    void drainingCompletesAcceptedRequestsAndClosesAllConnections() {
        try (TestBroker broker = new TestBroker(limits(64L * MIB, 8, Duration.ofMinutes(1)));
                RawClient idle = broker.connect();
                RawClient waiting = broker.connect()) {
            broker.createTopic("held", 1);
            broker.replica("held", 0).mode(MemoryReplica.Mode.HOLD);
            roundTrip(idle);
            waiting.send(ApiKeys.PRODUCE, 9, 1, GatewayProtocolTest.produce("held", 0, 1, "a"));
            await("the produce request arrives")
                    .until(() -> broker.replica("held", 0).appends() == 1);
            CompletableFuture<Void> drained = broker.gateway().drain().toCompletableFuture();
            assertThat(idle.isClosedByBroker()).isTrue();
            assertThat(drained).isNotDone();
            broker.replica("held", 0).commitHeld();
            waiting.receive(9, 1, new ProduceResponseData());
            assertThat(waiting.isClosedByBroker()).isTrue();
            await("all connections are closed").until(drained::isDone);
        }
    }
}
