package barnabas.partition;

import static barnabas.log.producer.ProducerStates.Accepted.ACCEPTED;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.producer.Headers;
import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerMemory;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Check;
import barnabas.log.producer.ProducerStates.Rejected;
import barnabas.records.BatchHeader;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FirstSequenceCheckTest {
    private final ProducerStates producers =
            new ProducerLimits(1000, Duration.ofDays(1), new ProducerMemory(1 << 20)).createUncounted();
    private final FirstSequenceCheck firstSequence = new FirstSequenceCheck();
    private long nowMs;

    @BeforeEach
    void changeTheLeader() {
        firstSequence.elected(nowMs);
    }

    @Test
    void aNewProducerBeginsWithItsFirstBatch() {
        assertThat(check(7, 1)).isInstanceOf(Rejected.class);
        assertThat(check(7, 0)).isEqualTo(ACCEPTED);
        producers.replay(batch(7, 0));

        assertThat(check(7, 1)).isEqualTo(ACCEPTED);
    }

    @Test
    void aForgottenProducerBeginsWithTheLowestBatchThatWasRefused() {
        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
        assertThat(check(7, 10)).isInstanceOf(Rejected.class);
        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
        assertThat(check(8, 10)).isInstanceOf(Rejected.class);

        assertThat(check(7, 10)).isEqualTo(ACCEPTED);
    }

    @Test
    void aProducerThatHasGivenUpABatchIsNotRefusedForEver() {
        assertThat(check(7, 10)).isInstanceOf(Rejected.class);
        nowMs += FirstSequenceCheck.REPEAT_WAIT_MS - 1;
        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
        nowMs++;
        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
        assertThat(check(7, 20)).isEqualTo(ACCEPTED);
    }

    @Test
    void batchesOfOtherClientsAndWithoutAProducerAreAccepted() {
        assertThat(firstSequence.check(batch(7, 10), Sender.WithoutTransactions.OTHER, producers, nowMs))
                .isEqualTo(ACCEPTED);
        assertThat(check(-1, -1)).isEqualTo(ACCEPTED);
    }

    @Test
    void refusalsEndTwoMinutesAfterTheElectionButNoBatchOvertakesARefusedOne() {
        nowMs += 119_999;
        assertThat(check(7, 10)).isInstanceOf(Rejected.class);
        nowMs++;

        assertThat(check(8, 10)).isEqualTo(ACCEPTED);
        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
        assertThat(check(7, 10)).isEqualTo(ACCEPTED);
    }

    @Test
    void librdkafkaIsAlsoRefusedLongAfterTheElection() {
        nowMs += Duration.ofDays(1).toMillis();

        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isEqualTo(ACCEPTED);
    }

    @Test
    void librdkafkaHasItsMessageTimeoutToRepeatABatch() {
        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        nowMs += Duration.ofMinutes(5).toMillis() - 1;
        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        nowMs++;

        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(20)).isEqualTo(ACCEPTED);
    }

    @Test
    void noBatchOvertakesOneThatIsRepeatedLate() {
        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        nowMs += Duration.ofHours(1).toMillis();

        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isEqualTo(ACCEPTED);
    }

    @Test
    void atTheLimitAFurtherProducerWaitsUntilAnotherHasRepeatedItsBatch() {
        refuseOthersUpToTheLimit();

        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(check(1000, 10)).isEqualTo(ACCEPTED);

        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(20)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isEqualTo(ACCEPTED);
    }

    @Test
    void atTheLimitProducersThatHaveGivenUpMakeRoom() {
        refuseOthersUpToTheLimit();
        assertThat(check(8, 0)).isEqualTo(ACCEPTED);
        nowMs += FirstSequenceCheck.REPEAT_WAIT_MS;

        assertThat(checkOfLibrdkafka(10)).isInstanceOf(Rejected.class);
        assertThat(checkOfLibrdkafka(10)).isEqualTo(ACCEPTED);
    }

    @Test
    void atTheLimitNoBatchOvertakesARefusedOneWhenTheTimeAfterTheElectionEnds() {
        nowMs += FirstSequenceCheck.AFTER_ELECTION_MS - 1;
        refuseOthersUpToTheLimit();
        assertThat(check(7, 10)).isInstanceOf(Rejected.class);
        nowMs++;

        assertThat(check(7, 20)).isInstanceOf(Rejected.class);
    }

    private void refuseOthersUpToTheLimit() {
        for (int other = 0; other < FirstSequenceCheck.PRODUCERS_MAX; other++) {
            assertThat(check(1000 + other, 10)).isInstanceOf(Rejected.class);
        }
    }

    private Check check(long producerId, int sequence) {
        return firstSequence.check(
                batch(producerId, sequence), Sender.WithoutTransactions.JAVA_PRODUCER, producers, nowMs);
    }

    private Check checkOfLibrdkafka(int sequence) {
        return firstSequence.check(batch(7, sequence), Sender.WithoutTransactions.LIBRDKAFKA, producers, nowMs);
    }

    private static BatchHeader batch(long producerId, int sequence) {
        return Headers.of(producerId, 0, sequence, 1, 0, 0);
    }
}
