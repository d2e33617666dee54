package barnabas.queue;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The available records that nothing keeps from being locked. Last deliveries are kept apart (rule Q39). */
final class ReadyRecords {
    private final TreeSet<Run> ordinary = new TreeSet<>(Run.BY_OFFSET);
    private final TreeSet<Run> lastDeliveries = new TreeSet<>(Run.BY_OFFSET);
    private long ordinaryCount;
    private int deliveryLimit;

    ReadyRecords(int deliveryLimit) {
        this.deliveryLimit = deliveryLimit;
    }

    void setDeliveryLimit(int limit) {
        List<Run> all =
                Stream.concat(ordinary.stream(), lastDeliveries.stream()).toList();
        all.forEach(this::remove);
        deliveryLimit = limit;
        all.forEach(this::add);
    }

    boolean isLastDelivery(Run run) {
        return run.failedAttempts + 1 >= deliveryLimit;
    }

    void add(Run run) {
        if (isLastDelivery(run)) {
            lastDeliveries.add(run);
        } else {
            ordinary.add(run);
            ordinaryCount += run.size();
        }
    }

    void remove(Run run) {
        if (isLastDelivery(run)) {
            lastDeliveries.remove(run);
        } else {
            ordinary.remove(run);
            ordinaryCount -= run.size();
        }
    }

    long ordinaryCount() {
        return ordinaryCount;
    }

    long lastDeliveryCount() {
        return lastDeliveries.stream().mapToLong(Run::size).sum();
    }

    @Nullable Run firstOrdinary() {
        return ordinary.isEmpty() ? null : ordinary.first();
    }

    @Nullable Run firstLastDelivery() {
        return lastDeliveries.isEmpty() ? null : lastDeliveries.first();
    }
}
