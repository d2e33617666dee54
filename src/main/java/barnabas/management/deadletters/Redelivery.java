package barnabas.management.deadletters;

import barnabas.management.deadletters.DeadLetterViews.SentBack;
import barnabas.management.http.Refusal;
import barnabas.model.PartitionId;
import barnabas.queue.Redelivered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One request to send dead letters back (rule Q31). The position in a partition of the dead-letter topic is one offset,
 * so its letters go back strictly in their order, and the first one that cannot go stops the partition. One step runs
 * at a time.
 */
final class Redelivery {
    /** The dead letter at {@code position} in its partition, for the record at {@code offset} in {@code source}. */
    record Letter(long position, PartitionId source, long offset, boolean hasCopy) {}

    /** The group's dead letters before {@code next}, which is after the offset that was asked for. */
    record Letters(List<Letter> letters, long next) {}

    /** The offsets of a partition of the dead-letter topic that are not sent back yet. */
    record Span(int partition, long from, long end) {}

    /** What the request needs of the brokers. No method blocks. Each may throw a {@link Refusal}, or fail with one. */
    interface Cluster {
        CompletionStage<Letters> read(int partition, long from);

        /** The result has no error. */
        CompletionStage<Redelivered> send(PartitionId source, List<Long> offsets);

        CompletionStage<Void> commit(int partition, long position);
    }

    /** The response has to arrive before the HTTP server gives up. The next request continues. */
    static final Duration SENDING_MAX = Duration.ofSeconds(4);

    static final Duration COUNTING_MAX = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final long max;
    private final LongSupplier nanos;

    /** Runs the steps, so that their calls do not nest. */
    private final Executor steps;

    private final List<Span> left = new ArrayList<>();
    private long untilNanos;
    private long sent;
    private long gone;
    private long goneWithCopy;
    private long remaining;

    /** What has stopped a partition first. */
    private @Nullable Refusal refusal;

    Redelivery(Cluster cluster, long max, LongSupplier nanos, Executor steps) {
        this.cluster = cluster;
        this.max = max;
        this.nanos = nanos;
        this.steps = steps;
    }

    /**
     * Must be called only once. If some letters are done with, the result counts them. Otherwise it fails with the
     * refusal that has stopped them, if there is one. It always fails if a position cannot be stored.
     */
    CompletionStage<SentBack> run(List<Span> spans) {
        return within(SENDING_MAX, spans, this::send)
                .thenCompose(done -> {
                    if (refusal != null && sent + gone == 0) {
                        throw refusal;
                    }
                    return within(COUNTING_MAX, left, this::count);
                })
                .thenApply(done -> new SentBack(sent, gone, remaining, goneWithCopy));
    }

    private CompletionStage<Void> within(Duration time, List<Span> spans, Function<Span, CompletionStage<Void>> step) {
        untilNanos = nanos.getAsLong() + time.toNanos();
        CompletionStage<Void> all = done();
        for (Span span : spans) {
            all = all.thenComposeAsync(before -> step.apply(span), steps);
        }
        return all;
    }

    private boolean isTimeOver() {
        return nanos.getAsLong() - untilNanos >= 0;
    }

    private CompletionStage<Void> send(Span span) {
        if (span.from() >= span.end()) {
            return done();
        }
        if (sent >= max || isTimeOver()) {
            left.add(span);
            return done();
        }
        return read(span)
                .thenCompose(read -> send(read.letters(), 0).thenCompose(count -> {
                    long position = count == read.letters().size()
                            ? read.next()
                            : read.letters().get(count).position();
                    Span rest = new Span(span.partition(), position, span.end());
                    CompletionStage<Void> stored =
                            position > span.from() ? cluster.commit(span.partition(), position) : done();
                    if (position > span.from() && count == read.letters().size()) {
                        return stored.thenComposeAsync(before -> send(rest), steps);
                    }
                    left.add(rest);
                    return stored;
                }));
    }

    /**
     * Sends the letters from an index on, with one request for each run of neighbours from the same source.
     *
     * @return the index of the first letter that is not done with
     */
    private CompletionStage<Integer> send(List<Letter> letters, int from) {
        // Even if the read has used up the time, each request gets somewhere.
        if (from == letters.size() || sent >= max || (from > 0 && isTimeOver())) {
            return CompletableFuture.completedFuture(from);
        }
        PartitionId source = letters.get(from).source();
        boolean hasCopy = letters.get(from).hasCopy();
        List<Long> offsets = letters.subList(from, letters.size()).stream()
                .takeWhile(letter -> letter.source().equals(source) && letter.hasCopy() == hasCopy)
                .limit(max - sent)
                .map(Letter::offset)
                .toList();
        return unlessRefused(() -> cluster.send(source, offsets), new Redelivered(Errors.NONE, 0, 0))
                .thenComposeAsync(
                        result -> {
                            sent += result.sent();
                            gone += result.gone();
                            goneWithCopy += hasCopy ? result.gone() : 0;
                            int next = from + result.sent() + result.gone();
                            return next > from ? send(letters, next) : CompletableFuture.completedFuture(from);
                        },
                        steps);
    }

    private CompletionStage<Void> count(Span span) {
        if (span.from() >= span.end() || isTimeOver()) {
            remaining += span.end() - span.from();
            return done();
        }
        return read(span)
                .thenComposeAsync(
                        read -> {
                            if (read.next() == span.from()) {
                                remaining += span.end() - span.from();
                                return done();
                            }
                            remaining += read.letters().size();
                            return count(new Span(span.partition(), read.next(), span.end()));
                        },
                        steps);
    }

    /**
     * Leaves out the letters that came after the request began, because they may stand for records that it has just
     * sent back. After a refusal, the result ends where it begins.
     */
    private CompletionStage<Letters> read(Span span) {
        return unlessRefused(() -> cluster.read(span.partition(), span.from()), new Letters(List.of(), span.from()))
                .thenApply(read -> new Letters(
                        read.letters().stream()
                                .filter(letter -> letter.position() < span.end())
                                .toList(),
                        Math.min(read.next(), span.end())));
    }

    private <T> CompletionStage<T> unlessRefused(Supplier<CompletionStage<T>> step, T otherwise) {
        return done().thenCompose(before -> step.get()).exceptionally(failure -> {
            if (!(failure.getCause() instanceof Refusal refused)) {
                throw new CompletionException(failure.getCause());
            }
            refusal = refusal == null ? refused : refusal;
            return otherwise;
        });
    }

    private static CompletionStage<Void> done() {
        return CompletableFuture.completedFuture(null);
    }
}
