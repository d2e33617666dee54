package barnabas.broker.balance;

import barnabas.balance.Plan;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Passes plans from the {@link BalanceScheduler} to operators. All who wait at the same time share one plan.
 * Thread-safe.
 */
public final class PublishedPlans implements Plans {
    private volatile Optional<Plan> latest = Optional.empty();
    private @Nullable CompletableFuture<Optional<Plan>> wanted;

    @Override
    public Optional<Plan> latest() {
        return latest;
    }

    @Override
    public synchronized CompletionStage<Optional<Plan>> next() {
        if (wanted == null) {
            wanted = new CompletableFuture<>();
        }
        return wanted.minimalCompletionStage();
    }

    /** Call this BEFORE a plan begins, and complete the result with that plan. Null if nobody waits. */
    synchronized @Nullable CompletableFuture<Optional<Plan>> takeWanted() {
        CompletableFuture<Optional<Plan>> taken = wanted;
        wanted = null;
        return taken;
    }

    void publish(Optional<Plan> plan) {
        latest = plan;
    }
}
