package barnabas.coordinator.transaction;

import barnabas.coordinator.Work;
import barnabas.transaction.ProducerIdSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Keeps some producer ids ready, because decisions cannot wait for them. Used by one actor. */
final class ProducerIdStock implements ProducerIdSource {
    /** Enough for the clients that arrive while new ids are on their way, which usually takes no time. */
    private static final int PREFETCH_COUNT = 16;

    private final Deque<Long> ready = new ArrayDeque<>();
    private int requested;
    /** There was no id at the last attempt. The next one follows when a client needs an id. */
    private boolean lastFetchFailed;

    /** Requests ids until there are enough. */
    void fill(Supplier<CompletionStage<OptionalLong>> source, Work work) {
        while (!lastFetchFailed && ready.size() + requested < PREFETCH_COUNT) {
            requested++;
            work.whenDone(source.get(), (id, failure) -> onAllocated(id == null ? OptionalLong.empty() : id));
        }
    }

    private void onAllocated(OptionalLong id) {
        requested--;
        lastFetchFailed = id.isEmpty();
        id.ifPresent(ready::add);
    }

    @Override
    public OptionalLong next() {
        lastFetchFailed = false;
        Long next = ready.poll();
        return next == null ? OptionalLong.empty() : OptionalLong.of(next);
    }
}
