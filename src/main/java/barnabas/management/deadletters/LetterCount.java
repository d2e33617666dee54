package barnabas.management.deadletters;

import barnabas.management.deadletters.DeadLetterViews.WaitingLetters;
import barnabas.management.deadletters.Redelivery.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Counts the dead letters that wait. It has to read them, because several groups can share a dead-letter topic. */
final class LetterCount {
    /** An open page of the console counts every few seconds. */
    private static final Duration COUNTS_FOR = Duration.ofMillis(250);

    private final ClusterLetters letters;
    private final String topic;
    private final long untilNanos = System.nanoTime() + COUNTS_FOR.toNanos();

    LetterCount(ClusterLetters letters, String topic) {
        this.letters = letters;
        this.topic = topic;
    }

    CompletionStage<WaitingLetters> count() {
        return letters.spans()
                .thenCompose(spans -> count(
                        spans.stream()
                                .filter(span -> span.from() < span.end())
                                .collect(Collectors.toCollection(ArrayDeque::new)),
                        0));
    }

    private CompletionStage<WaitingLetters> count(Deque<Span> unread, long counted) {
        Span span = unread.poll();
        if (span == null) {
            return CompletableFuture.completedFuture(new WaitingLetters(topic, counted, false));
        }
        return letters.read(span.partition(), span.from()).thenCompose(read -> {
            if (read.next() < span.end()) {
                unread.add(new Span(span.partition(), read.next(), span.end()));
            }
            long sum = counted + read.letters().size();
            return !unread.isEmpty() && System.nanoTime() - untilNanos > 0
                    ? CompletableFuture.completedFuture(new WaitingLetters(topic, sum, true))
                    : count(unread, sum);
        });
    }
}
