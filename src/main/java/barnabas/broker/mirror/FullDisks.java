package barnabas.broker.mirror;

import barnabas.metadata.BalancePolicy;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Knows which brokers have disks above {@code barnabas.balance.disk-limit} (rule Y13). Thread-safe. */
final class FullDisks {
    private static final Duration AGE_MAX = Duration.ofSeconds(5);
    private static final Duration AGE_MAX_WHILE_COPYING = Duration.ofSeconds(1);

    private final MirrorParts parts;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile List<BrokerId> full = List.of();
    private volatile long askedNanos = System.nanoTime() - AGE_MAX.toNanos();

    FullDisks(MirrorParts parts) {
        this.parts = parts;
    }

    /** The brokers of the last answers. Asks again if those are old, and never blocks. */
    List<BrokerId> current(boolean isCopying) {
        Duration ageMax = isCopying ? AGE_MAX_WHILE_COPYING : AGE_MAX;
        if (System.nanoTime() - askedNanos >= ageMax.toNanos() && isAsking.compareAndSet(false, true)) {
            askedNanos = System.nanoTime();
            new MirrorBrokers(parts)
                    .diskUse()
                    .thenAccept(this::onAnswers)
                    .whenComplete((done, bug) -> isAsking.set(false));
        }
        return full;
    }

    private void onAnswers(SortedMap<BrokerId, MirrorResponder.DiskUse> disks) {
        double limit = BalancePolicy.diskLimit(parts.cluster().image(), parts.diskLimit());
        full = disks.entrySet().stream()
                .filter(disk -> disk.getValue().usedShare() > limit)
                .map(Map.Entry::getKey)
                .toList();
    }
}
