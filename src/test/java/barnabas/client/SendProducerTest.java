package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import barnabas.client.ClientException.Advice;
import barnabas.client.net.FakeServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SendProducerTest {
    private static final ProducerRecord<String, String> RECORD = new ProducerRecord<>("orders", 0, "key", "value");

    private static ActorSystem system;

    private FakeServer server;

    @BeforeAll
    static void start() {
        system = ActorSystem.create("send-producer");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @BeforeEach
    void listen() throws Exception {
        server = new FakeServer(1)
                .script(ApiKeys.INIT_PRODUCER_ID, request -> new InitProducerIdResponseData().setProducerId(7));
    }

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    private ProducerSettings<String, String> settings() {
        return settings(new StringSerializer());
    }

    private ProducerSettings<String, String> settings(Serializer<String> serializer) {
        return ProducerSettings.create(system, new StringSerializer(), serializer)
                .withBootstrapServers(server.bootstrap())
                .withCloseTimeout(Duration.ofMinutes(10));
    }

    private static Advice advice(CompletionStage<?> refused) throws Exception {
        try {
            refused.toCompletableFuture().get(1, TimeUnit.MINUTES);
        } catch (ExecutionException failed) {
            return ((ClientException) failed.getCause()).advice();
        }
        throw new AssertionError("the record should have failed");
    }

    @Test
    void aRecordThatIsNotAcknowledgedWhenTheProducerClosesMayBeWritten() throws Exception {
        CountDownLatch arrived = new CountDownLatch(1);
        server.script(ApiKeys.PRODUCE, request -> {
            arrived.countDown();
            return null;
        });
        var producer = SendProducer.create(settings().withCloseTimeout(Duration.ofMillis(50)), system);
        var sent = producer.send(RECORD);
        assertThat(arrived.await(1, TimeUnit.MINUTES)).isTrue();
        producer.close();
        assertThat(advice(sent)).isEqualTo(Advice.OUTCOME_UNKNOWN);
        assertThat(advice(producer.send(RECORD))).as("after the end").isEqualTo(Advice.GIVE_UP);
    }

    @Test
    void aRecordThatWasNeverSentWhenTheProducerClosesCanBeSentAgain() throws Exception {
        server.script(ApiKeys.METADATA, request -> null);
        var producer = SendProducer.create(settings().withCloseTimeout(Duration.ofMillis(50)), system);
        var sent = producer.send(RECORD);
        producer.close();
        assertThat(advice(sent)).isEqualTo(Advice.RETRY);
    }

    @Test
    void eachRecordOfAListHasItsOwnOutcome() throws Exception {
        server.script(ApiKeys.METADATA, request -> null);
        var producer = SendProducer.create(
                settings().withProperty("max.request.size", "1000").withCloseTimeout(Duration.ofMillis(50)), system);
        var tooLarge = new ProducerRecord<>("orders", 0, "key", "x".repeat(2000));
        var none = producer.sendEach(List.of());
        var sent = producer.sendEach(List.of(RECORD, tooLarge, RECORD));
        producer.close();
        assertThat(none.toCompletableFuture().get(1, TimeUnit.MINUTES)).isEmpty();
        assertThat(sent.toCompletableFuture().get(1, TimeUnit.MINUTES))
                .extracting(outcome ->
                        ((SendProducer.Outcome.Failed) outcome).failure().advice())
                .containsExactly(Advice.RETRY, Advice.GIVE_UP, Advice.RETRY);
        assertThat(advice(producer.sendEach(List.of(RECORD)))).isEqualTo(Advice.GIVE_UP);
    }

    @Test
    void closingDoesNotWaitForRecordsThatAreRefusedMeanwhile() throws Exception {
        for (int i = 0; i < 5; i++) {
            var producer = SendProducer.create(settings(), system);
            AtomicBoolean closed = new AtomicBoolean();
            CompletableFuture<Void> others = CompletableFuture.runAsync(() -> {
                while (!closed.get()) {
                    producer.sendEnvelope(ProducerMessage.<String, String, Integer>passThrough(1));
                }
            });
            try {
                assertThat(producer.close()).succeedsWithin(Duration.ofMinutes(1));
            } finally {
                closed.set(true);
            }
            others.get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void theReactionToAResultMaySendTheNextRecord() throws Exception {
        CountDownLatch reacting = new CountDownLatch(1);
        Serializer<String> waiting = (topic, data) -> {
            try {
                reacting.await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException("not serializable");
        };
        var producer = SendProducer.create(settings(waiting).withParallelism(1), system);
        var next = producer.send(RECORD)
                .handle((done, failure) -> ProducerMessage.<String, String, String>passThrough("next"))
                .thenCompose(producer::sendEnvelope);
        assertThat(advice(producer.send(RECORD))).as("one is in progress").isEqualTo(Advice.RETRY);
        reacting.countDown();
        assertThat(next.toCompletableFuture().get(1, TimeUnit.MINUTES).passThrough())
                .isEqualTo("next");
        assertThat(producer.close()).succeedsWithin(Duration.ofMinutes(1));
    }
}
