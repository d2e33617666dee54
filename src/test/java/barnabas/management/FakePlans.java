package barnabas.management;

import barnabas.balance.Plan;
import barnabas.broker.balance.Plans;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Returns the plans that a test sets. */
public final class FakePlans implements Plans {
    public volatile @Nullable Plan latest;
    public volatile @Nullable Plan next;

    /** How many calls of {@link #next()} get no plan first. */
    public final AtomicInteger withoutNext = new AtomicInteger();

    public void set(@Nullable Plan plan) {
        latest = plan;
        next = plan;
    }

    @Override
    public Optional<Plan> latest() {
        return Optional.ofNullable(latest);
    }

    @Override
    public CompletionStage<Optional<Plan>> next() {
        boolean fails = withoutNext.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        return CompletableFuture.completedFuture(Optional.ofNullable(fails ? null : next));
    }
}
