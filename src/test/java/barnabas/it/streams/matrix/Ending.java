package barnabas.it.streams.matrix;

import akka.Done;
import akka.NotUsed;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The stages of a program that are not the client's: they do the work, count the records, and cause the end. */
final class Ending {
    /** The failure that a program causes itself. */
    private static final class Planned extends RuntimeException {
        private static final long serialVersionUID = 1;

        Planned() {
            super("the program fails as planned", null, false, false);
        }
    }

    static final int IN_FLIGHT = 4;

    private record Numbered<T>(int number, T element) {}

    private final Case of;
    private final @Nullable End end;
    private final IntFunction<CompletableFuture<?>> delay;
    private final Consumer<End> endFromOutside;
    private final AtomicInteger arrived = new AtomicInteger();
    private final SharedKillSwitch beforeTheSink = KillSwitches.shared("before");
    private final SharedKillSwitch behindTheFlow = KillSwitches.shared("behind");

    /**
     * @param end null for a program that runs until it is drained
     * @param delay the work on the record with this number, from 1, lasts at least until the result completes
     * @param endFromOutside causes the ends that need no stage
     */
    Ending(Case of, @Nullable End end, IntFunction<CompletableFuture<?>> delay, Consumer<End> endFromOutside) {
        this.of = of;
        this.end = end;
        this.delay = delay;
        this.endFromOutside = endFromOutside;
    }

    static boolean isPlanned(@Nullable Throwable failure) {
        return failure != null && (failure instanceof Planned || isPlanned(failure.getCause()));
    }

    static CompletableFuture<Done> after(int millis) {
        return new CompletableFuture<Done>().completeOnTimeout(Done.getInstance(), millis, TimeUnit.MILLISECONDS);
    }

    static CompletableFuture<?> noDelay(int number) {
        return CompletableFuture.completedFuture(number);
    }

    boolean isReached() {
        return end != null && arrived.get() >= of.record();
    }

    /** The work for the records of one source, or of one partition's source. */
    <T> Flow<T, T, NotUsed> work() {
        SharedKillSwitch partition = KillSwitches.shared("partition");
        Flow<T, Numbered<T>, NotUsed> numbered = Flow.<T>create()
                .map(element -> new Numbered<>(arrived.incrementAndGet(), element))
                .takeWhile(each -> end != End.PARTITION_TAKE || each.number() != of.record(), true);
        Flow<T, T, NotUsed> worked = of.work() == Work.ASYNCHRONOUS
                ? numbered.mapAsync(
                        IN_FLIGHT,
                        each -> delay.apply(each.number())
                                .thenRun(() -> begin(each.number(), partition))
                                .thenCompose(begun -> after(millis(each.number())))
                                .thenApply(waited -> finish(each)))
                : numbered.map(each -> {
                    delay.apply(each.number()).join();
                    begin(each.number(), partition);
                    Thread.sleep(millis(each.number()));
                    return finish(each);
                });
        return worked.via(partition.flow());
    }

    private static int millis(int number) {
        return 1 + number * 3 % 5;
    }

    private void begin(int number, SharedKillSwitch partition) {
        if (end == null || number != of.record()) {
            return;
        }
        switch (end) {
            case CANCELLATION_BEHIND -> behindTheFlow.shutdown();
            case SWITCH_SHUTDOWN -> beforeTheSink.shutdown();
            case SWITCH_ABORT -> beforeTheSink.abort(new Planned());
            case PARTITION_SHUTDOWN -> partition.shutdown();
            case PARTITION_ABORT -> partition.abort(new Planned());
            default -> endFromOutside.accept(end);
        }
    }

    private <T> T finish(Numbered<T> each) {
        if (end != null && end.failsTheWork() && each.number() == of.record()) {
            throw new Planned();
        }
        return each.element();
    }

    <T> Flow<T, T, NotUsed> beforeTheSink() {
        Flow<T, T, NotUsed> flow = Flow.<T>create().via(beforeTheSink.flow());
        boolean takes = end == End.TAKE || (end == End.COMPLETION && of.reader() != Reader.LIST);
        return takes ? flow.take(of.record()) : flow;
    }

    <T> Sink<T, CompletionStage<Done>> behindTheFlow() {
        return Flow.<T>create().via(behindTheFlow.flow()).toMat(Sink.ignore(), Keep.right());
    }
}
