package barnabas.it.queue;

import static barnabas.it.Jobs.numbers;
import static barnabas.it.queue.Mode.EXPLICIT_BATCHES;
import static barnabas.it.queue.Mode.EXPLICIT_LIMIT;
import static barnabas.it.queue.Mode.IMPLICIT_BATCHES;
import static barnabas.it.queue.Worker.deliveries;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What acknowledgements and locks do to records. The broker must allow locks of a second. */
abstract class AcknowledgementContract extends DeliveryContract {
    /** Cannot read the value "bad". */
    public static final class Choosy extends StringDeserializer {
        @Override
        public String deserialize(String topic, Headers headers, ByteBuffer data) {
            String value = super.deserialize(topic, headers, data);
            if (value.equals("bad")) {
                throw new SerializationException("a bad value");
            }
            return value;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPLICIT_BATCHES", "EXPLICIT_LIMIT"})
    void ofOneBatchOnlyTheReleasedRecordsComeAgain(Mode mode) throws Exception {
        queue.send("ACCEPT", "RELEASE", "REJECT", "RELEASE", "ACCEPT");
        Worker worker = queue.worker(mode);

        worker.answer(5, record -> AcknowledgeType.valueOf(record.value()));

        assertThat(deliveries(worker.accept(2))).containsExactly("RELEASE#2", "RELEASE#2");
        queue.assertNothingIsLeft();
    }

    @ParameterizedTest
    @CsvSource({", 5", "2, 2"})
    void aRecordIsGivenUpAtTheDeliveryLimit(String setting, int limit) throws Exception {
        queue.set("share.delivery.count.limit", setting);
        queue.send("a");

        assertThat(deliveries(queue.worker(EXPLICIT_BATCHES).answer(limit, record -> RELEASE)))
                .isEqualTo(IntStream.rangeClosed(1, limit)
                        .mapToObj(count -> "a#" + count)
                        .toList());
        queue.assertNothingIsLeft();
    }

    @Test
    void aRecordComesAloneOnItsLastDelivery() throws Exception {
        queue.set("share.delivery.count.limit", "3");
        queue.send("a", "b", "c");
        Worker worker = queue.worker(EXPLICIT_BATCHES);
        worker.answer(6, record -> RELEASE);

        for (String expected : List.of("a#3", "b#3", "c#3")) {
            assertThat(deliveries(worker.accept(1))).containsExactly(expected);
        }
    }

    @Test
    void inTheImplicitModeTheNextPollAcceptsAndTheCallbackConfirms() throws Exception {
        queue.send("a", "b");
        Worker worker = queue.worker(IMPLICIT_BATCHES);
        List<Object> confirmed = confirmations(worker);
        var records = worker.take();

        await().pollInSameThread().until(() -> worker.poll().isEmpty() && !confirmed.isEmpty());

        assertThat(confirmed)
                .containsExactlyInAnyOrder(
                        records.get(0).offset(), records.get(1).offset());
        queue.assertNothingIsLeft();
    }

    @Test
    void aPartOfAPollCanBeCommittedWithoutWaiting() throws Exception {
        queue.send("a", "b", "c");
        Worker worker = queue.worker(EXPLICIT_BATCHES);
        List<Object> confirmed = confirmations(worker);
        var records = worker.take();

        worker.consumer().acknowledge(records.get(1));
        worker.consumer().commitAsync();
        worker.close();

        assertThat(confirmed).containsExactly(records.get(1).offset());
        assertThat(deliveries(queue.worker(EXPLICIT_BATCHES).accept(2))).containsExactly("a#2", "c#2");
    }

    /** The offsets that the callback reports, or its errors. */
    private static List<Object> confirmations(Worker worker) {
        List<Object> confirmed = new ArrayList<>();
        worker.consumer()
                .setAcknowledgementCommitCallback((offsets, error) -> offsets.values()
                        .forEach(ofPartition -> confirmed.addAll(error == null ? ofPartition : List.of(error))));
        return confirmed;
    }

    @Test
    void closingSendsTheAcknowledgementsAndReleasesTheOtherRecords() throws Exception {
        queue.send("a", "b");
        Worker worker = queue.worker(EXPLICIT_BATCHES);
        worker.consumer().acknowledge(worker.take().get(0));
        worker.close();

        Worker implicit = queue.worker(IMPLICIT_BATCHES);
        assertThat(deliveries(implicit.take())).containsExactly("b#2");
        implicit.close();

        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(1))).containsExactly("b#3");
    }

    @Test
    void aRecordThatCannotBeDeserializedCanBeRejectedByItsOffset() throws Exception {
        queue.send("bad", "good");
        Worker worker = queue.worker(EXPLICIT_BATCHES, Map.of("value.deserializer", Choosy.class));

        var bad = catchThrowableOfType(RecordDeserializationException.class, worker::take);
        worker.consumer().acknowledge(queue.name(), 0, bad.offset(), REJECT);

        assertThat(deliveries(worker.accept(1))).containsExactly("good#1");
        queue.assertNothingIsLeft();
    }

    @Test
    void afterItsLockHasExpiredARecordGoesToAnotherMemberAndTheFirstCannotAcceptIt() throws Exception {
        queue.set("share.record.lock.duration.ms", "1000");
        queue.send("a");
        Worker slow = queue.worker(EXPLICIT_LIMIT);
        var held = slow.take();
        assertThat(slow.consumer().acquisitionLockTimeoutMs()).contains(1000);
        queue.set("share.record.lock.duration.ms", "30000");

        Worker other = queue.worker(EXPLICIT_LIMIT);
        var again = other.take();
        slow.consumer().acknowledge(held.get(0));

        assertThat(slow.commit()).singleElement().isInstanceOf(InvalidRecordStateException.class);
        assertThat(deliveries(again)).containsExactly("a#2");
        other.confirm(again, record -> ACCEPT);
        queue.assertNothingIsLeft();
    }

    /** Each poll returns the renewed record again. Every other renewal travels in a ShareFetch. */
    @Test
    void aRecordThatIsRenewedCanBeAcceptedAfterTheTimeOfALock() throws Exception {
        queue.set("share.record.lock.duration.ms", "2000");
        queue.send("a");
        Worker busy = queue.worker(EXPLICIT_LIMIT);
        Worker other = queue.worker(EXPLICIT_LIMIT);
        busy.confirm(busy.take(), record -> RENEW);

        await().pollInSameThread().during(Duration.ofMillis(2500)).until(() -> {
            busy.consumer().acknowledge(busy.take().get(0), RENEW);
            busy.confirm(busy.take(), record -> RENEW);
            return other.poll().isEmpty();
        });

        assertThat(deliveries(busy.accept(1))).containsExactly("a#1");
        queue.assertNothingIsLeft();
    }

    @Test
    void aGroupCanForbidRenewals() throws Exception {
        queue.set("share.renew.acknowledge.enable", "false");
        queue.send("a");
        Worker worker = queue.worker(EXPLICIT_BATCHES);

        worker.consumer().acknowledge(worker.take().get(0), RENEW);

        assertThat(worker.commit()).singleElement().isInstanceOf(InvalidRecordStateException.class);
    }

    @Test
    void noMoreRecordsAreLockedThanTheGroupAllows() throws Exception {
        send150RecordsFor100Locks();
        Worker first = queue.worker(EXPLICIT_LIMIT);
        var held = first.take();
        Worker second = queue.worker(EXPLICIT_LIMIT);

        assertThat(held).hasSize(100);
        assertThat(second.consumer().poll(Duration.ofMillis(500))).isEmpty();
        first.confirm(held, record -> ACCEPT);
        assertThat(second.accept(50)).hasSize(50);
    }

    @Test
    void oneSlowRecordStopsThePartitionOnlyInKafka() throws Exception {
        send150RecordsFor100Locks();
        queue.worker(EXPLICIT_LIMIT, Map.of("max.poll.records", 1)).take();
        Worker other = queue.worker(EXPLICIT_LIMIT);
        int expected = isKafka() ? 99 : 149;

        assertThat(other.accept(expected)).hasSize(expected);
        assertThat(other.consumer().poll(Duration.ofMillis(300))).isEmpty();
    }

    @Test
    void onlyKafkaExceedsTheLimitOfLocksToCompleteABatch() throws Exception {
        queue.set("share.partition.max.record.locks", "100");
        queue.send(queue.partition(), numbers(0, 150));

        assertThat(queue.worker(EXPLICIT_BATCHES).take()).hasSize(isKafka() ? 150 : 100);
    }

    /** Kafka exceeds the limit to complete a batch, so one ends there. */
    private void send150RecordsFor100Locks() throws Exception {
        queue.set("share.partition.max.record.locks", "100");
        queue.send(queue.partition(), numbers(0, 100));
        queue.send(queue.partition(), numbers(0, 50));
    }
}
