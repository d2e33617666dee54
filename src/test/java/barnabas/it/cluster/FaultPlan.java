package barnabas.it.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A random sequence of faults, determined by a seed. Each kind occurs once before any kind occurs again. */
final class FaultPlan {
    /**
     * One fault, or two at a time.
     *
     * @param second begins in the middle of the first one and ends with it, null for none
     * @param partition the partition whose leader or follower is affected
     * @param choice selects the follower
     * @param calm the pause after the fault
     */
    record Step(Fault first, Fault second, int partition, int choice, Duration lasts, Duration calm) {
        /** A single fault of partition 0, without a pause after it. */
        static Step of(Fault fault, Duration lasts) {
            return new Step(fault, null, 0, 0, lasts, Duration.ZERO);
        }

        Step inFirstPartition() {
            return new Step(first, second, 0, choice, lasts, calm);
        }

        @Override
        public String toString() {
            return first + (second == null ? "" : "+" + second) + " partition=" + partition + " choice=" + choice
                    + " for=" + lasts.toMillis() + "ms then calm=" + calm.toMillis() + "ms";
        }
    }

    /** Longer than each limit of {@link Availability}. */
    static final Duration LONGEST_IN_SOAK = Duration.ofSeconds(30);

    /** {@code -Dfaults.shortest-ms=6000} leaves out faults that are over before a client's limit is reached. */
    private static final long SHORTEST_MS = Long.getLong("faults.shortest-ms", 100);

    private static final double SECOND = 0.2;

    /** Two of these at the same time lose nothing. They only stop the cluster for a while. */
    private static final Set<Fault> SECONDS = EnumSet.of(
            Fault.KILL_LEADER,
            Fault.KILL_FOLLOWER,
            Fault.PAUSE_LEADER,
            Fault.CUT_PAIR,
            Fault.CUT_LINKS,
            Fault.CUT_CLIENTS,
            Fault.RESETS);

    private static final Set<Fault> ALONE = EnumSet.of(Fault.WIPE_FOLLOWER, Fault.STOP_IN_TURN, Fault.KILL_ALL);

    private final Random random;
    private final int partitions;
    private final Duration longest;
    private final Duration calm;
    private final Set<Fault> kinds;
    private final List<Fault> bag = new ArrayList<>();

    /**
     * Creates a plan for any number of steps.
     *
     * @param longest the longest duration of a fault; short faults are as frequent as long ones
     * @param calm the average pause between faults
     */
    FaultPlan(long seed, int partitions, Set<Fault> kinds, Duration longest, Duration calm) {
        this.random = new Random(seed);
        this.partitions = partitions;
        this.kinds = EnumSet.copyOf(kinds);
        if (longest.compareTo(LONGEST_IN_SOAK) < 0) {
            this.kinds.remove(Fault.VANISH_LEADER); // it would end before most clients notice it
        }
        this.longest = longest;
        this.calm = calm;
    }

    /** All faults that are possible in such a cluster. */
    static Set<Fault> all(boolean proxied) {
        EnumSet<Fault> kinds = EnumSet.allOf(Fault.class);
        if (!proxied) {
            kinds.removeIf(fault -> fault.needs() == Fault.Needs.PROXIES);
        }
        return kinds;
    }

    /** All faults of a cluster with proxies, or those that {@code -Dfaults.only} lists. */
    static Set<Fault> selected() {
        List<String> only = List.of(System.getProperty("faults.only", "").split(","));
        Set<Fault> kinds = all(true);
        kinds.removeIf(kind -> !only.contains("") && !only.contains(kind.name()));
        return kinds;
    }

    /** How long a soak takes: half an hour, or {@code -Dfaults.minutes}. */
    static Duration soakLength() {
        return Duration.ofMinutes(Integer.getInteger("faults.minutes", 30));
    }

    /** These faults come first, in this order. Call this BEFORE {@link #next}. */
    FaultPlan beginningWith(List<Fault> first) {
        for (Fault fault : first) {
            if (kinds.contains(fault)) {
                bag.add(0, fault);
            }
        }
        return this;
    }

    Step next() {
        if (bag.isEmpty()) {
            bag.addAll(kinds);
            Collections.sort(bag);
            Collections.shuffle(bag, random);
        }
        Fault first = bag.removeLast();
        boolean two = random.nextDouble() < SECOND && !ALONE.contains(first);
        Fault[] seconds = Arrays.stream(Fault.values())
                .filter(fault -> SECONDS.contains(fault) && kinds.contains(fault))
                .toArray(Fault[]::new);
        Fault second = two && seconds.length > 0 ? seconds[random.nextInt(seconds.length)] : null;
        return new Step(first, second, random.nextInt(partitions), random.nextInt(2), lasts(), Duration.ofMillis((long)
                (calm.toMillis() * (0.5 + random.nextDouble()))));
    }

    /** A duration from the shortest to the longest one, with an evenly distributed logarithm. */
    private Duration lasts() {
        double least = Math.min(SHORTEST_MS, longest.toMillis());
        return Duration.ofMillis((long) (least * Math.pow(longest.toMillis() / least, random.nextDouble())));
    }
}
