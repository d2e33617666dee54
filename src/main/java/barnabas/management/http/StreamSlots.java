package barnabas.management.http;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.japi.function.Creator;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits how many event streams clients can have open at the same time. A stream takes its place when the request
 * arrives, because only then can the response still report that all places are taken.
 *
 * <p>The stream itself begins only when the response is sent. If the client has left by then, the stream never begins,
 * and its place is released after a while. Thread-safe.
 */
public final class StreamSlots {
    /** How long a place is kept for a stream that has not begun. Usually it begins almost at once. */
    static final Duration BEGINS_WITHIN = Duration.ofSeconds(10);

    private final Semaphore free;
    private final ActorSystem<?> system;

    public StreamSlots(int count, ActorSystem<?> system) {
        this.free = new Semaphore(count);
        this.system = system;
    }

    /**
     * Takes a place for a stream. Empty if all places are taken. The source can run only once, and fails if it begins
     * too late.
     */
    public <T> Optional<Source<T, NotUsed>> tryReserve(Creator<Source<T, NotUsed>> source) {
        if (!free.tryAcquire()) {
            return Optional.empty();
        }
        AtomicBoolean decided = new AtomicBoolean();
        system.scheduler()
                .scheduleOnce(
                        BEGINS_WITHIN,
                        () -> {
                            if (decided.compareAndSet(false, true)) {
                                free.release();
                            }
                        },
                        system.executionContext());
        return Optional.of(Source.lazySource(() -> {
                    if (!decided.compareAndSet(false, true)) {
                        throw new IllegalStateException("the stream did not begin within " + BEGINS_WITHIN);
                    }
                    return Source.lazySource(source).watchTermination((used, ended) -> {
                        ended.whenComplete((done, failure) -> free.release());
                        return used;
                    });
                })
                .mapMaterializedValue(later -> NotUsed.getInstance()));
    }
}
