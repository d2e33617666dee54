package barnabas.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.BatchHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProducerMemoryTest {
    private static final int BYTES_MAX = 1 << 20;
    /** The size of a producer that has sent one batch. */
    private static final int EACH = size(Headers.of(0, 0, 0, 1, 0, 0));

    private final ProducerMemory memory = new ProducerMemory(BYTES_MAX);
    private final ProducerLimits limits = new ProducerLimits(Integer.MAX_VALUE, Duration.ofDays(1), memory);

    private static int size(BatchHeader first) {
        return ProducerEntry.before(first).with(first).heapBytes();
    }

    private static void send(ProducerStates to, int firstProducer, int producers) {
        for (int i = 0; i < producers; i++) {
            to.replay(Headers.of(firstProducer + i, 0, 0, 1, i, 1_000));
        }
    }

    @Test
    void aLogWithManyProducersDoesNotDisplaceThoseOfALogWithFew() {
        ProducerStates few = limits.createStates("few");
        ProducerStates many = limits.createStates("many");
        send(many, 0, 2 * BYTES_MAX / EACH);
        send(few, 0, 100);
        send(many, 0, 2 * BYTES_MAX / EACH);
        send(few, 100, 100);

        assertThat(few.size()).isEqualTo(200);
        assertThat(many.size()).isGreaterThan(BYTES_MAX / EACH * 9 / 10);
    }

    @Test
    void allLogsTogetherStayWithinTheLimit() {
        List<ProducerStates> logs = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            logs.add(limits.createStates(i));
        }
        for (int round = 0; round < 10; round++) {
            int first = round * 1_000;
            logs.forEach(log -> send(log, first, 1_000));
        }
        logs.forEach(log -> log.expire(0));

        assertThat(memory.bytes()).isLessThanOrEqualTo(BYTES_MAX + BYTES_MAX / 10);
        assertThat(logs).allSatisfy(log -> assertThat(log.size()).isGreaterThan(BYTES_MAX / EACH / 20 / 2));
    }

    @Test
    void aLogThatIsOpenedAgainIsCountedOnce() {
        send(limits.createStates("orders-0"), 0, 1_000);
        ProducerStates again = limits.createStates("orders-0");
        send(again, 0, 10);

        assertThat(memory.bytes()).isEqualTo(10L * EACH);
    }

    @Test
    void aDeletedLogReleasesItsMemory() {
        ProducerStates gone = limits.createStates("orders-0");
        send(gone, 0, 1_000);
        memory.release("orders-0");
        send(gone, 0, 2_000);

        assertThat(memory.bytes()).isZero();
    }

    @Test
    void expiredProducersReleaseTheirMemory() {
        ProducerStates states = limits.createStates("orders-0");
        send(states, 0, 1_000);
        states.expire(1_000 + Duration.ofDays(1).toMillis());

        assertThat(memory.bytes()).isZero();
    }
}
