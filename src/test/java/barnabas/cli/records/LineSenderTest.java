package barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.SendWindow;
import barnabas.client.ClientFailures;
import barnabas.client.SendProducer.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class LineSenderTest {
    private static final KeyedLine LINE = KeyedLine.withoutKey(new byte[] {'x'});
    private static final TopicPartition P0 = new TopicPartition("orders", 0);
    private static final Outcome WRITTEN = new Outcome.Written(new RecordMetadata(P0, 0, 0, 0, -1, 1));

    private final List<CompletableFuture<List<Outcome>>> asked = new ArrayList<>();
    private final List<Long> acknowledged = new ArrayList<>();
    private final LineSender sender = new LineSender(
            records -> {
                var answer = new CompletableFuture<List<Outcome>>();
                asked.add(answer);
                return answer;
            },
            "orders",
            Runnable::run,
            (written, line) -> acknowledged.add(line));

    @Test
    void linesCountAsWrittenWhenTheBrokerAcknowledgesThem() throws Exception {
        sender.send(LINE, 0);
        sender.send(LINE, 0);
        written(0);
        assertThat(sender.sent()).isEqualTo(2);
        assertThat(sender.written()).isEqualTo(1);
        assertThat(acknowledged).containsExactly(0L);
    }

    @Test
    void theFirstLineThatIsNotWrittenIsReported() throws Exception {
        sender.send(LINE, 0);
        sender.send(LINE, 0);
        sender.send(LINE, 0);
        asked.get(2).completeExceptionally(ClientFailures.unsent(new TimeoutException("late")));
        asked.get(1).completeExceptionally(new RecordTooLargeException("1 byte"));
        written(0);
        assertThatThrownBy(sender::finish)
                .hasMessage("Line 2 was not written: it is larger than the topic allows; raise the topic's"
                        + " max.message.bytes or split it (1 of 3 lines were written).");
    }

    @Test
    void linesThatWereSentWithoutAnAnswerMayHaveBeenWritten() throws Exception {
        for (int line = 0; line < 4; line++) {
            sender.send(LINE, 0);
        }
        written(0);
        asked.get(1).completeExceptionally(ClientFailures.unanswered(new TimeoutException("late")));
        asked.get(2).completeExceptionally(ClientFailures.unanswered(new TimeoutException("late")));
        asked.get(3).completeExceptionally(ClientFailures.unsent(new TimeoutException("late")));
        assertThatThrownBy(sender::finish)
                .hasMessageStartingWith("Line 2 may or may not have been written: the broker did not answer in time")
                .hasMessageEndingWith("(1 of 4 lines were written, and 2 more may have been).");
    }

    @Test
    void nothingIsSentAfterALineThatIsNotWritten() throws Exception {
        sender.send(LINE, 0);
        asked.get(0).completeExceptionally(new RecordTooLargeException("1 byte"));
        assertThatThrownBy(() -> sender.send(LINE, 0)).isInstanceOf(CommandFailure.class);
        assertThat(asked).hasSize(1);
    }

    @Test
    void collectedLinesAreSentTogetherAndEachHasItsOwnOutcome() throws Exception {
        for (int line = 0; line < 3; line++) {
            sender.collect(LINE, 0, List.of());
        }
        assertThat(asked).isEmpty();
        sender.flush();
        sender.collect(LINE, 0, List.of());
        asked.getFirst()
                .complete(List.of(
                        WRITTEN, new Outcome.Failed(ClientFailures.unanswered(new TimeoutException("late"))), WRITTEN));
        assertThatThrownBy(sender::finish)
                .hasMessageStartingWith("Line 2 may or may not have been written")
                .hasMessageEndingWith("(2 of 3 lines were written, and 1 more may have been).");
        assertThat(acknowledged).containsExactly(0L, 2L);
        assertThat(asked).as("the line that was collected before the failure").hasSize(1);
    }

    @Test
    void aTimeoutSuggestsToDescribeTheTopic() throws Exception {
        sender.send(LINE, null);
        asked.get(0).completeExceptionally(new TimeoutException("Topic orders not present in metadata."));
        assertThatThrownBy(sender::finish).hasMessageContaining("`barnabas topic describe orders`");
    }

    @Test
    void aLineWaitsWhileTooManyBytesAreInFlight() throws Exception {
        var large = KeyedLine.withoutKey(new byte[(int) SendWindow.BYTES_MIN - 1]);
        sender.send(large, 0);
        sender.send(LINE, 0);
        var third = new Thread(() -> {
            try {
                sender.send(LINE, 0);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        });
        third.start();
        while (third.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        assertThat(asked).hasSize(2);
        written(0);
        third.join();
        assertThat(asked).hasSize(3);
    }

    @Test
    void aClosedOutputIsNotReportedAsAFailedLine() throws Exception {
        var telling = new LineSender(
                records -> CompletableFuture.completedFuture(List.of(WRITTEN)),
                "orders",
                Runnable::run,
                (written, line) -> {
                    throw new UncheckedIOException(new IOException("Broken pipe"));
                });
        telling.send(LINE, 0);
        assertThatThrownBy(telling::finish).isInstanceOf(UncheckedIOException.class);
    }

    private void written(int line) {
        asked.get(line).complete(List.of(WRITTEN));
    }
}
