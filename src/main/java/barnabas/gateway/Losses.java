package barnabas.gateway;

import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The recent losses of silent brokers, numbered from 1 (rule C9). All connections read them. Thread-safe. */
public final class Losses {
    /** The default of Java's {@code request.timeout.ms}. After this time, clients have found out by themselves. */
    static final Duration SIGNALLED_FOR = Duration.ofSeconds(30);

    /** For each topic that had leaders on the lost broker, one of these partitions, by the topic's id and name. */
    private record Loss(long number, long atNanos, Map<Uuid, PartitionId> byId, Map<String, PartitionId> byName) {}

    private final LongSupplier nanoTime;
    private volatile List<Loss> losses = List.of();
    private volatile long count;

    public Losses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param moved the partitions that have new leaders */
    synchronized void add(List<PartitionId> moved) {
        Loss loss = new Loss(count + 1, nanoTime.getAsLong(), new HashMap<>(), new HashMap<>());
        for (PartitionId partition : moved) {
            loss.byId().putIfAbsent(partition.topicId(), partition);
            loss.byName().putIfAbsent(partition.topic(), partition);
        }
        losses = Stream.concat(recentAfter(0), Stream.of(loss)).toList();
        count = loss.number();
    }

    /** The number of the last loss. */
    long count() {
        return count;
    }

    boolean hasRecentAfter(long number) {
        return recentAfter(number).findAny().isPresent();
    }

    /**
     * A partition of a topic that has got a new leader in a recent loss after this one; null if there is none.
     *
     * @param name counts only if the request has no id of the topic
     */
    @Nullable PartitionId movedAfter(long number, Uuid id, String name) {
        return recentAfter(number)
                .flatMap(loss -> Stream.ofNullable(
                        id.equals(Uuid.ZERO_UUID)
                                ? loss.byName().get(name)
                                : loss.byId().get(id)))
                .findFirst()
                .orElse(null);
    }

    private Stream<Loss> recentAfter(long number) {
        long now = nanoTime.getAsLong();
        return losses.stream().filter(loss -> loss.number() > number && now - loss.atNanos() < SIGNALLED_FOR.toNanos());
    }
}
