package barnabas.it.queue;

import static barnabas.it.queue.Mode.EXPLICIT_BATCHES;
import static barnabas.it.queue.Mode.IMPLICIT_BATCHES;
import static barnabas.it.queue.Worker.deliveries;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's share consumer with Barnabas, also with the group settings that only Barnabas has. */
@Tag("cluster")
@Tag("side-by-side")
@SuppressWarnings("JUnitMethodInvoked") // An inherited test can only get a tag by being overridden.
class ShareConsumerIT extends ShareAdminContract {
    @RegisterExtension
    private static final BrokerProcess broker = ShareBrokers.barnabas();

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }

    @Override
    protected boolean isKafka() {
        return false;
    }

    @Test
    @Tag("quick")
    @Override
    void membersOfAllModesShareTwoTopicsWhileTheyAreWritten() throws Exception {
        super.membersOfAllModesShareTwoTopicsWhileTheyAreWritten();
    }

    @Test
    @Tag("quick")
    @Override
    void closingSendsTheAcknowledgementsAndReleasesTheOtherRecords() throws Exception {
        super.closingSendsTheAcknowledgementsAndReleasesTheOtherRecords();
    }

    @Test
    void withOrderARecordWaitsForTheRetryOfTheOneBeforeItAndOtherKeysDoNot() throws Exception {
        queue.set("barnabas.share.order", "key");
        queue.set("barnabas.share.backoff.ms", "500");
        queue.write(
                Map.of("compression.type", "zstd"),
                Stream.of("a1", "a2", "b1", "b2")
                        .map(value -> new ProducerRecord<>(queue.name(), value.substring(0, 1), value))
                        .toList());
        Worker worker = queue.worker(EXPLICIT_BATCHES);
        var first = worker.take();
        assertThat(deliveries(first)).containsExactly("a1#1", "b1#1");
        long released = System.nanoTime();

        worker.confirm(first, record -> record.key().equals("a") ? RELEASE : ACCEPT);

        assertThat(deliveries(worker.accept(3)))
                .containsExactlyInAnyOrder("b2#1", "a1#2", "a2#1")
                .containsSubsequence("a1#2", "a2#1");
        assertThat(Duration.ofNanos(System.nanoTime() - released)).isGreaterThan(Duration.ofMillis(490));
    }

    @Test
    void aRecordWaitsForTheTimeInItsHeader() throws Exception {
        queue.set("barnabas.share.delay.headers", "true");
        long dueMs = System.currentTimeMillis() + 1000;
        queue.write(Map.of(), List.of(dueAt("tomorrow", dueMs + 86_400_000), dueAt("soon", dueMs)));

        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(1))).containsExactly("soon#1");
        assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(dueMs);
        queue.awaitLag(1);
    }

    private ProducerRecord<String, String> dueAt(String value, long dueMs) {
        var record = new ProducerRecord<String, String>(queue.name(), value);
        record.headers().add("barnabas.deliver.at", Long.toString(dueMs).getBytes(StandardCharsets.UTF_8));
        return record;
    }
}
