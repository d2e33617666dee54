package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for racks and counts by which new topics, drains and the balancer choose brokers (rules W4, W16). As in
 * Kafka, all brokers without a rack count as one rack.
 */
public final class Racks {
    private static final String NO_RACK = "";

    private final Map<BrokerId, String> racks = new HashMap<>();

    /** @param racks the rack of each broker, or null if it has none */
    public Racks(Map<BrokerId, @Nullable String> racks) {
        racks.forEach((broker, rack) -> this.racks.put(broker, rack == null ? NO_RACK : rack));
    }

    public static Racks of(MetadataImage image) {
        Map<BrokerId, @Nullable String> racks = new HashMap<>();
        image.brokers().forEach((id, broker) -> racks.put(id, broker.rack()));
        return new Racks(racks);
    }

    /** Empty for a broker without a rack. */
    public String of(BrokerId broker) {
        return racks.getOrDefault(broker, NO_RACK);
    }

    /** Whether some of these brokers have a rack and others have none. Then nobody knows which fail together. */
    public boolean arePartlyKnown(Collection<BrokerId> brokers) {
        return brokers.stream()
                        .map(broker -> of(broker).equals(NO_RACK))
                        .distinct()
                        .count()
                > 1;
    }

    /** How many of these replicas are in a rack. */
    public int count(List<BrokerId> replicas, String rack) {
        int count = 0;
        for (BrokerId replica : replicas) {
            count += of(replica).equals(rack) ? 1 : 0;
        }
        return count;
    }

    /** The most replicas that one rack has. */
    public int most(List<BrokerId> replicas) {
        int most = 0;
        for (BrokerId replica : replicas) {
            most = Math.max(most, count(replicas, of(replica)));
        }
        return most;
    }

    /** Whether a replacement puts the new replica beside more others in its rack than the old one was. */
    public boolean weakens(List<BrokerId> before, List<BrokerId> after) {
        return pairsInOneRack(after) > pairsInOneRack(before);
    }

    private int pairsInOneRack(List<BrokerId> replicas) {
        int pairs = 0;
        for (int i = 1; i < replicas.size(); i++) {
            pairs += count(replicas.subList(0, i), of(replicas.get(i)));
        }
        return pairs;
    }

    /** The lowest value of {@link #most} that so many replicas can have on these brokers. */
    public int needed(int replicas, Collection<BrokerId> brokers) {
        Collection<Long> sizes = brokers.stream()
                .collect(Collectors.groupingBy(this::of, Collectors.counting()))
                .values();
        return IntStream.range(1, replicas)
                .filter(most ->
                        sizes.stream().mapToLong(size -> Math.min(size, most)).sum() >= replicas)
                .findFirst()
                .orElse(replicas);
    }

    /**
     * Orders brokers for a further replica beside {@code others}: first those whose rack has the fewest of them, and
     * among these the ones with the fewest replicas.
     */
    public Comparator<BrokerId> preference(List<BrokerId> others, ToIntFunction<BrokerId> replicas) {
        return Comparator.<BrokerId>comparingInt(broker -> count(others, of(broker)))
                .thenComparingInt(replicas);
    }
}
