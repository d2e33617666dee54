package barnabas.management.deadletters;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.management.deadletters.DeadLetterViews.SentBack;
import barnabas.management.deadletters.Redelivery.Letter;
import barnabas.management.deadletters.Redelivery.Letters;
import barnabas.management.deadletters.Redelivery.Span;
import barnabas.management.http.Refusal;
import barnabas.model.PartitionId;
import barnabas.queue.Redelivered;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule Q31. A letter such as "a7" stands for offset 7 of topic "a", and "-" is a record of another group. */
class RedeliveryTest implements Redelivery.Cluster {
    private static final int READ_AT_ONCE = 4;

    private final List<List<String>> partitions = new ArrayList<>();
    private final Map<Integer, Long> positions = new HashMap<>();
    private final List<String> sent = new ArrayList<>();
    private final Set<String> gone = new HashSet<>();
    private final Set<String> stillDead = new HashSet<>();
    private final Set<String> broken = new HashSet<>();
    private int requests;
    private Runnable onRequest = () -> {};
    private Runnable onRead = () -> {};
    private long nanos;

    private void partition(String letters) {
        partitions.add(new ArrayList<>(List.of(letters.split(" ", -1))));
    }

    private void failIfBroken(String what) {
        if (broken.contains(what)) {
            throw Refusal.badRequest(what + " is broken");
        }
    }

    @Override
    public CompletionStage<Letters> read(int partition, long from) {
        failIfBroken("read " + partition);
        onRead.run();
        List<String> log = partitions.get(partition);
        int next = (int) Math.min(log.size(), from + READ_AT_ONCE);
        return completedFuture(new Letters(
                IntStream.range((int) from, next)
                        .filter(at -> !log.get(at).equals("-"))
                        .mapToObj(at -> new Letter(
                                at,
                                new PartitionId(log.get(at).substring(0, 1), 0, Uuid.ONE_UUID),
                                Long.parseLong(log.get(at).substring(1)),
                                false))
                        .toList(),
                next));
    }

    @Override
    public CompletionStage<Redelivered> send(PartitionId source, List<Long> offsets) {
        failIfBroken(source.topic());
        requests++;
        onRequest.run();
        List<String> taken = offsets.stream()
                .map(offset -> source.topic() + offset)
                .takeWhile(letter -> !stillDead.contains(letter))
                .toList();
        List<String> there =
                taken.stream().filter(letter -> !gone.contains(letter)).toList();
        sent.addAll(there);
        return completedFuture(new Redelivered(Errors.NONE, there.size(), taken.size() - there.size()));
    }

    @Override
    public CompletionStage<Void> commit(int partition, long position) {
        failIfBroken("commit");
        positions.put(partition, position);
        return completedFuture(null);
    }

    private SentBack run(long max) {
        List<Span> spans = IntStream.range(0, partitions.size())
                .mapToObj(number -> new Span(
                        number,
                        positions.getOrDefault(number, 0L),
                        partitions.get(number).size()))
                .toList();
        return new Redelivery(this, max, () -> nanos, Runnable::run)
                .run(spans)
                .toCompletableFuture()
                .join();
    }

    private SentBack run() {
        return run(Long.MAX_VALUE);
    }

    @Test
    void eachLetterOfTheGroupGoesBackOnceAndNeighboursShareARequest() {
        partition("a1 a2 - a3 - - - - b1 a4 -");
        partition("c1");
        gone.add("a2");

        assertThat(run()).isEqualTo(new SentBack(5, 1, 0, 0));
        assertThat(run()).isEqualTo(new SentBack(0, 0, 0, 0));

        assertThat(sent).containsExactly("a1", "a3", "b1", "a4", "c1");
        assertThat(positions).isEqualTo(Map.of(0, 11L, 1, 1L));
        assertThat(requests).isEqualTo(4);
    }

    @Test
    void maxCountsSentRecordsAndTheNextRequestContinues() {
        partition("a1 a2 a3 a4 - a5");
        partition("- c1");
        gone.add("a1");

        assertThat(run(2)).isEqualTo(new SentBack(2, 1, 3, 0));
        assertThat(run()).isEqualTo(new SentBack(3, 0, 0, 0));
        assertThat(sent).containsExactly("a2", "a3", "a4", "a5", "c1");
    }

    @Test
    void nothingBehindALetterThatMustWaitIsSentSoNothingIsSentTwice() {
        partition("a1 b1 a2 b2 b3");
        partition("c1");
        stillDead.add("a2");

        assertThat(run()).isEqualTo(new SentBack(3, 0, 3, 0));
        stillDead.clear();
        assertThat(run()).isEqualTo(new SentBack(3, 0, 0, 0));

        assertThat(sent).containsExactly("a1", "b1", "c1", "a2", "b2", "b3");
    }

    @Test
    void recordsThatFailAgainMeanwhileWaitForTheNextRequest() {
        partition("a1 a2 a3 a4 a5");
        onRequest = () -> partitions.get(0).add("a1");

        assertThat(run()).isEqualTo(new SentBack(5, 0, 0, 0));
        assertThat(positions).containsEntry(0, 5L);
    }

    @Test
    void aRefusalIsReportedOnlyByARequestThatAchievesNothing() {
        partition("a1 b1 a2");
        partition("c1 - c2");
        partition("d1");
        broken.addAll(List.of("b", "read 1"));

        assertThat(run()).as("what cannot be read counts in full").isEqualTo(new SentBack(2, 0, 5, 0));
        assertThatThrownBy(this::run).cause().hasMessage("b is broken");
        assertThat(positions).isEqualTo(Map.of(0, 1L, 2, 1L));
    }

    @Test
    void aPositionThatCannotBeStoredEndsTheRequest() {
        partition("a1 a2 a3 a4 a5");
        broken.add("commit");

        assertThatThrownBy(this::run).cause().hasMessage("commit is broken");
        assertThat(sent).hasSize(READ_AT_ONCE);
    }

    @Test
    void aRequestStopsWhenItsTimeIsOverButAlwaysGetsSomewhere() {
        partition("a1 b1 - - a2 - - - a3");
        onRead = () -> nanos += Redelivery.SENDING_MAX.toNanos();

        assertThat(run())
                .as("two letters are counted, and four offsets are not read")
                .isEqualTo(new SentBack(1, 0, 6, 0));
        assertThat(positions).containsEntry(0, 1L);
    }
}
