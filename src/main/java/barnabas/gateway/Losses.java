package barnabas.gateway;

import barnabas.broker.Leaders;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** The recent losses of silent brokers, numbered from 1 (rule C9). All connections read them. Thread-safe. */
public final class Losses {
    /** The default of Java's {@code request.timeout.ms}. After this time, clients have found out by themselves. */
    static final Duration SIGNALLED_FOR = Duration.ofSeconds(30);

    /** A partition of the lost broker, and its next leader. */
    record Moved(PartitionId partition, Leaders.Leader leader) {}

    /** Requests name a topic by its id or by its name. */
    private record Loss(long number, long atNanos, Map<Uuid, List<Moved>> byId, Map<String, List<Moved>> byName) {}

    private final LongSupplier nanoTime;
    private volatile List<Loss> losses = List.of();
    private volatile long count;

    public Losses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void add(List<Moved> moved) {
        Loss loss = new Loss(
                count + 1,
                nanoTime.getAsLong(),
                moved.stream()
                        .collect(Collectors.groupingBy(each -> each.partition().topicId())),
                moved.stream()
                        .collect(Collectors.groupingBy(each -> each.partition().topic())));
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
     * The partitions of a topic that have got new leaders in the recent losses after this one.
     *
     * @param name counts only if the request has no id of the topic
     */
    Stream<Moved> movedAfter(long number, Uuid id, String name) {
        return recentAfter(number)
                .map(loss -> id.equals(Uuid.ZERO_UUID)
                        ? loss.byName().getOrDefault(name, List.of())
                        : loss.byId().getOrDefault(id, List.of()))
                .flatMap(List::stream);
    }

    boolean hasMovedAfter(long number, Uuid id, String name) {
        return movedAfter(number, id, name).findAny().isPresent();
    }

    private Stream<Loss> recentAfter(long number) {
        long now = nanoTime.getAsLong();
        return losses.stream().filter(loss -> loss.number() > number && now - loss.atNanos() < SIGNALLED_FOR.toNanos());
    }
}
