package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import barnabas.client.ClientException.Advice;
import barnabas.client.net.FakeServer;
import barnabas.client.net.TestMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With a broker that knows the topic "orders", and reports an error for all others. */
class MetadataClientTest {
    private static final TopicPartition OTHER = new TopicPartition("other", 0);

    private static ActorSystem system;

    /** The requests for topics that let the broker create them. */
    private final List<MetadataRequestData> creating = new CopyOnWriteArrayList<>();

    private volatile Errors error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
    private FakeServer server;
    private MetadataClient client;

    @BeforeAll
    static void start() {
        system = ActorSystem.create("metadata-client");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @BeforeEach
    void connect() throws Exception {
        server = new FakeServer(1);
        server.script(ApiKeys.METADATA, this::metadata);
        client = client(Duration.ofMinutes(1));
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        server.close();
    }

    private MetadataClient client(Duration timeout) {
        var settings = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withProperty("request.timeout.ms", "600000")
                .withBootstrapServers(server.bootstrap());
        return MetadataClient.create(settings, timeout, system);
    }

    private ApiMessage metadata(ApiMessage asked) {
        MetadataRequestData request = (MetadataRequestData) asked;
        if (request.allowAutoTopicCreation()
                && request.topics() != null
                && !request.topics().isEmpty()) {
            creating.add(request);
        }
        MetadataResponseData response = server.metadata();
        if (request.topics() != null) {
            request.topics().stream()
                    .filter(topic -> !topic.name().equals(TestMetadata.TOPIC))
                    .forEach(topic -> response.topics()
                            .add(new MetadataResponseTopic()
                                    .setName(topic.name())
                                    .setErrorCode(error.code())));
        }
        return response;
    }

    private static ClientException refusal(CompletionStage<?> query) throws Exception {
        try {
            query.toCompletableFuture().get(1, TimeUnit.MINUTES);
        } catch (ExecutionException failed) {
            return (ClientException) failed.getCause();
        }
        throw new AssertionError("the query should have failed");
    }

    @Test
    void aQueryForOffsetsReportsAMissingPartitionAndDoesNotCreateIt() throws Exception {
        var beyond = client.getBeginningOffsetForPartition(new TopicPartition(TestMetadata.TOPIC, 7));
        var missing = List.of(
                client.getEndOffsetForPartition(OTHER), client.getOffsetsForTimestamp(Set.of(OTHER), 1000), beyond);
        for (CompletionStage<?> query : missing) {
            ClientException refusal = refusal(query);
            assertThat(refusal).hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
            assertThat(refusal.advice()).isEqualTo(Advice.GIVE_UP);
        }
        assertThat(creating).isEmpty();
    }

    @Test
    void thePartitionsOfAMissingTopicAreAnEmptyList() {
        assertThat(client.getPartitionsFor("other"))
                .succeedsWithin(Duration.ofMinutes(1))
                .isEqualTo(List.of());
    }

    @Test
    void aTopicThatTheClientMayNotReadIsReported() throws Exception {
        error = Errors.TOPIC_AUTHORIZATION_FAILED;
        for (CompletionStage<?> query :
                List.of(client.getPartitionsFor("other"), client.getEndOffsetForPartition(OTHER))) {
            ClientException refusal = refusal(query);
            assertThat(refusal).hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(refusal.advice()).isEqualTo(Advice.GIVE_UP);
        }
    }

    @Test
    void aTemporaryErrorOfATopicIsRetried() {
        AtomicInteger asked = new AtomicInteger();
        server.script(ApiKeys.METADATA, request -> {
            boolean first = !((MetadataRequestData) request).topics().isEmpty() && asked.getAndIncrement() == 0;
            error = first ? Errors.LEADER_NOT_AVAILABLE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            return metadata(request);
        });
        assertThat(client.getPartitionsFor("other")).succeedsWithin(Duration.ofMinutes(1));
        assertThat(asked).hasValue(2);
    }

    @Test
    void aQueryFailsAfterItsTimeoutEvenIfNoBrokerHasEverResponded() throws Exception {
        server.script(ApiKeys.METADATA, request -> null);
        MetadataClient commitNow = client(Duration.ofMillis(100));
        for (CompletionStage<?> query : List.of(commitNow.listTopics(), commitNow.getEndOffsetForPartition(OTHER))) {
            ClientException refusal = refusal(query);
            assertThat(refusal).hasMessageContaining("no response within ms=100");
            assertThat(refusal.advice()).isEqualTo(Advice.RETRY);
        }
        commitNow.close();
    }
}
