package barnabas.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a broker knows about its seeds before it serves clients (rule F1): which broker answers at each seed, in which
 * cluster that broker is, and which seeds are absent. For a single thread, with a monotonic clock.
 */
final class SeedStates {
    /**
     * The last answer of a seed.
     *
     * @param node the address of the broker that answered
     * @param members of that broker's cluster; empty while it is in none
     * @param stamp another one for each answer
     */
    record Answer(String node, Set<String> members, Object stamp) {}

    /**
     * A seed that is silent for this long counts as absent. Its host is down or cut off, and nothing can tell which.
     * Busy machines answer sooner.
     */
    static final long SILENT_MS = 3000;

    /** A seed that has not answered for this long may have ended. */
    private static final long PROBE_AFTER_MS = 700;

    private static final long TRY_EVERY_MS = 1000;

    /**
     * {@link #update} is called several times a second. After a longer gap, this broker itself was paused, and the
     * silence of the others means nothing.
     */
    private static final long LOCAL_PAUSE_MS = 2500;

    private static final class Seed {
        private long sinceMs;
        private long triedMs = Long.MIN_VALUE / 2;
        private boolean refuses;
        private @Nullable Answer answer;
        private @Nullable String failure;

        Seed(long nowMs) {
            this.sinceMs = nowMs;
        }

        boolean isSilent(long nowMs) {
            return nowMs - sinceMs >= SILENT_MS;
        }

        @Nullable Answer currentAnswer(long nowMs) {
            return refuses || isSilent(nowMs) ? null : answer;
        }
    }

    private final Map<String, Seed> seeds = new LinkedHashMap<>();
    private final Map<String, Long> requesters = new HashMap<>();
    private long updatedMs;

    /** Applies the current answers. Null means that the seed never answered. Each answer counts once. */
    void update(Map<String, @Nullable Answer> answers, long nowMs) {
        long before = updatedMs;
        long sleptMs = nowMs - before;
        updatedMs = nowMs;
        if (sleptMs > LOCAL_PAUSE_MS) {
            seeds.values().forEach(seed -> seed.sinceMs += sleptMs);
            requesters.replaceAll((node, askedMs) -> askedMs > before ? askedMs : askedMs + sleptMs);
        }
        seeds.keySet().retainAll(answers.keySet());
        answers.forEach((name, answer) -> {
            Seed seed = seeds.computeIfAbsent(name, added -> new Seed(nowMs));
            if (answer != null && (seed.answer == null || !answer.stamp().equals(seed.answer.stamp()))) {
                seed.answer = answer;
                seed.refuses = false;
                seed.failure = null;
                seed.sinceMs = nowMs;
            }
        });
        requesters.values().removeIf(askedMs -> nowMs - askedMs >= SILENT_MS);
    }

    /**
     * The seed's port refuses connections, so its process is gone or has not started yet. This holds until the seed
     * answers.
     */
    void onRefused(String name) {
        Seed seed = seeds.get(name);
        if (seed != null) {
            seed.refuses = true;
            seed.failure = null;
        }
    }

    /**
     * A request to the seed has failed although its port is not closed. This only changes what {@link #describeMissing}
     * says.
     *
     * @param reason follows the seed's name in a sentence
     */
    void onFailed(String name, String reason) {
        Seed seed = seeds.get(name);
        if (seed != null) {
            seed.failure = reason;
        }
    }

    /** A broker that asks for a promise is present, whether or not it has answered yet. */
    void onPromiseRequest(String node, long nowMs) {
        requesters.put(node, nowMs);
    }

    int count() {
        return seeds.size();
    }

    /** Whether {@code node} answers at one of the seeds. */
    boolean isSeed(String node, long nowMs) {
        return answers(nowMs).stream().anyMatch(answer -> answer.node().equals(node));
    }

    /** The brokers that are present: those that answer, and those that have asked for a promise. */
    Set<String> present(long nowMs) {
        Set<String> present = new TreeSet<>();
        requesters.forEach((node, askedMs) -> {
            if (nowMs - askedMs < SILENT_MS) {
                present.add(node);
            }
        });
        answers(nowMs).forEach(answer -> present.add(answer.node()));
        return present;
    }

    /** The seeds that have neither answered nor turned out to be absent: any of them may be in a cluster. */
    List<String> undetermined(long nowMs) {
        List<String> unclear = new ArrayList<>();
        seeds.forEach((name, seed) -> {
            if (seed.answer == null && !seed.refuses && !seed.isSilent(nowMs)) {
                unclear.add(name);
            }
        });
        return unclear;
    }

    /** The seeds whose ports must be tested now, see {@link #onRefused}. */
    List<String> takeSeedsToProbe(long nowMs) {
        List<String> toProbe = new ArrayList<>();
        seeds.forEach((name, seed) -> {
            boolean quiet = seed.answer == null || nowMs - seed.sinceMs >= PROBE_AFTER_MS;
            if (quiet && nowMs - seed.triedMs >= TRY_EVERY_MS) {
                seed.triedMs = nowMs;
                toProbe.add(name);
            }
        });
        return toProbe;
    }

    /** The seeds at which no broker of the cluster has answered. */
    List<String> seedsOutside(Set<String> cluster) {
        List<String> outside = new ArrayList<>();
        seeds.forEach((name, seed) -> {
            if (seed.answer == null || !cluster.contains(seed.answer.node())) {
                outside.add(name);
            }
        });
        return outside;
    }

    /** A text for people: the seeds that are missing, each with what is known about it. */
    List<String> describeMissing(long nowMs) {
        List<String> missing = new ArrayList<>();
        seeds.forEach((name, seed) -> {
            if (seed.currentAnswer(nowMs) == null) {
                String silence = seed.refuses ? "refuses connections" : "does not answer";
                missing.add(name + " " + Objects.requireNonNullElse(seed.failure, silence));
            }
        });
        return missing;
    }

    /** The clusters to which the seeds belong. Two answers with a common member describe the same cluster. */
    List<Set<String>> clusters(long nowMs) {
        List<Set<String>> clusters = new ArrayList<>();
        for (Answer answer : answers(nowMs)) {
            if (!answer.members().isEmpty()) {
                Set<String> merged = new TreeSet<>(answer.members());
                for (Set<String> known : List.copyOf(clusters)) {
                    if (overlap(known, merged)) {
                        clusters.remove(known);
                        merged.addAll(known);
                    }
                }
                clusters.add(merged);
            }
        }
        return clusters;
    }

    private static boolean overlap(Collection<String> some, Collection<String> others) {
        return some.stream().anyMatch(others::contains);
    }

    private List<Answer> answers(long nowMs) {
        List<Answer> answers = new ArrayList<>();
        for (Seed seed : seeds.values()) {
            Answer answer = seed.currentAnswer(nowMs);
            if (answer != null) {
                answers.add(answer);
            }
        }
        return answers;
    }
}
