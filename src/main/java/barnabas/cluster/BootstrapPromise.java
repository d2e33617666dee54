package barnabas.cluster;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this broker begins an Akka cluster, joins one, or waits (rule F1, decision 27).
 *
 * <p>The seeds elect the broker that begins. Each attempt has a round, as a Raft election has a term. A seed promises
 * each round to one broker only, and promises nothing while it is in a cluster. A broker may begin a cluster when a
 * majority of the seeds has promised it the same round. In addition, no seed may be missing that this broker or one of
 * the promising seeds can reach.
 *
 * <p>If a broker was cut off or frozen meanwhile, there may still be two clusters. Then the brokers of the smaller one
 * leave it and join the other.
 *
 * <p>searching --promises--> begun; searching --a seed is in a cluster--> joining. Thread-safe. Needs a monotonic
 * clock.
 */
class BootstrapPromise {
    /** Asks a seed to promise that only {@code candidate} may begin a cluster in this round. */
    record Request(long round, String candidate) {}

    /**
     * The response of a seed.
     *
     * @param round the highest round that the seed knows; 0 from the first release, which has no rounds
     * @param present the brokers that the seed can reach
     * @param members the members of the seed's cluster; empty while it is in none
     */
    record Reply(boolean promised, long round, Set<String> present, Set<String> members) {}

    sealed interface Step {}

    /** There is nothing to do now. {@code reason} is a text for people. */
    record Wait(String reason) implements Step {}

    /** These brokers must be asked, each for at most {@code waitMs}. {@link #onReplies} evaluates their replies. */
    record Ask(Request request, Set<String> nodes, long waitMs, long askedMs) implements Step {}

    /** This broker must begin a cluster. */
    record Begin() implements Step {}

    /** This broker must join the cluster that has these members. */
    record Join(Set<String> nodes) implements Step {}

    /**
     * The broker with the lowest address asks first, and each further one waits this much longer. So one attempt is
     * usually enough.
     */
    private static final long STAGGER_MS = 600;

    /** Lower than any round of a promise. */
    private static final long FORMER_MEMBER_ROUND = -2;

    private static final long PAUSE_MIN_MS = 100;
    private static final int DOUBLINGS_MAX = 4;

    /** Less than {@link SeedStates#SILENT_MS}, so that seeds that have promised still count this broker as present. */
    private static final long WAIT_MAX_MS = 2000;

    private static final long WAIT_MIN_MS = 500;

    private static final Comparator<Set<String>> BY_PRECEDENCE =
            Comparator.<Set<String>>comparingInt(Set::size).thenComparing(Collections::min, Comparator.reverseOrder());

    private final String self;
    private final int required;
    private final LongBinaryOperator pauses;
    private final SeedStates seeds = new SeedStates();
    private final Set<String> known = new TreeSet<>();
    private long round;
    private @Nullable String promisedTo;
    private int failures;
    private @Nullable Long nextAttemptMs;
    private boolean postponed;
    private boolean begun;
    private Set<String> joining = Set.of();
    private boolean sawOtherCluster;

    /**
     * @param self this broker's address
     * @param required how many seeds must promise at least: a majority of the configured ones
     * @param pauses returns a random time between two limits, both included. It only decides how soon a broker tries,
     *     never whether it may begin
     */
    BootstrapPromise(String self, int required, LongBinaryOperator pauses) {
        this.self = self;
        this.required = required;
        this.pauses = pauses;
    }

    /** The port of this seed refuses connections. */
    synchronized void onSeedRefused(String seed) {
        seeds.onRefused(seed);
    }

    /** See {@link SeedStates#onFailed}. */
    synchronized void onSeedFailed(String seed, String reason) {
        seeds.onFailed(seed, reason);
    }

    /** The seeds whose ports must be tested. This broker need not wait for a seed whose port refuses connections. */
    synchronized List<String> takeSeedsToProbe(long nowMs) {
        return seeds.takeSeedsToProbe(nowMs);
    }

    // promises to other brokers

    /**
     * Answers a request for a promise.
     *
     * @param cluster the members of this broker's cluster that it can reach, including itself; empty while it is in
     *     none
     */
    synchronized Reply onRequest(Request request, Set<String> cluster, long nowMs) {
        if (request.round() == FORMER_MEMBER_ROUND) {
            // Its sender may be no seed, and must not count among those that are present.
            return new Reply(false, round, Set.of(), cluster);
        }
        seeds.onPromiseRequest(request.candidate(), nowMs);
        known.add(request.candidate());
        boolean promised =
                isFreeToPromise(request.candidate(), cluster, nowMs) && mayPromise(request, round, promisedTo);
        if (promised) {
            promise(request);
            postponeAttempt(nowMs);
        }
        Set<String> members = begun && cluster.isEmpty() ? Set.of(self) : cluster;
        return new Reply(promised, round, seeds.present(nowMs), members);
    }

    /**
     * Answers a request from a broker of the first release. It contains no round, and only the broker with the lowest
     * address of all sends it. That broker begins after a while even if it is refused.
     */
    synchronized boolean onFirstReleaseRequest(String candidate, Set<String> cluster, long nowMs) {
        return candidate.compareTo(self) < 0
                && onRequest(new Request(round + 1, candidate), cluster, nowMs).promised();
    }

    /**
     * A broker that has just started has forgotten its promises. So it first finds out which seeds may be in a cluster.
     */
    private boolean isFreeToPromise(String candidate, Set<String> cluster, long nowMs) {
        return !begun
                && cluster.isEmpty()
                && (joining.isEmpty() || joining.contains(candidate))
                && knowsAllSeeds(seeds, nowMs);
    }

    boolean knowsAllSeeds(SeedStates seeds, long nowMs) {
        return seeds.count() > 0 && seeds.undetermined(nowMs).isEmpty();
    }

    /**
     * Postpones this broker's own attempt after a promise, but only once between two attempts. Otherwise, brokers that
     * never get enough promises could postpone it for ever.
     */
    private void postponeAttempt(long nowMs) {
        if (!postponed) {
            postponed = true;
            nextAttemptMs = nowMs + pauses.applyAsLong(SeedStates.SILENT_MS, 2 * SeedStates.SILENT_MS);
        }
    }

    /** Each round is promised to one broker only. */
    boolean mayPromise(Request request, long round, @Nullable String promisedTo) {
        return request.round() > round
                || (request.round() == round && request.candidate().equals(promisedTo));
    }

    /** The promise outlives the attempt: this broker neither begins a cluster in an earlier round nor promises one. */
    void promise(Request request) {
        round = request.round();
        promisedTo = request.candidate();
    }

    // steps of a broker without a cluster

    /**
     * Must be called repeatedly.
     *
     * @param answers the last answer of each seed, by the seed's name; null if it never answered
     * @param cluster as in {@link #onRequest}
     */
    synchronized Step nextStep(Map<String, SeedStates.@Nullable Answer> answers, Set<String> cluster, long nowMs) {
        seeds.update(answers, nowMs);
        known.addAll(seeds.present(nowMs));
        return seeds.clusters(nowMs).stream()
                .filter(members -> !members.equals(Set.of(self)))
                .max(BY_PRECEDENCE)
                .map(this::join)
                .orElseGet(() -> beginAttempt(nowMs));
    }

    /** Asks a former member for its cluster, and for nothing else. */
    static Request formerMemberQuery(String self) {
        return new Request(FORMER_MEMBER_ROUND, self);
    }

    /** Joins a cluster that the replies to {@link #formerMemberQuery} name. Empty if they name none. */
    synchronized Optional<Step> onRepliesOfFormerMembers(Collection<Reply> replies) {
        return replies.stream()
                .map(Reply::members)
                .filter(members -> !members.isEmpty() && !members.equals(Set.of(self)))
                .max(BY_PRECEDENCE)
                .map(this::join);
    }

    /** Leaves out this broker's own address. As a member, it stands for the previous process. */
    private Step join(Set<String> members) {
        joining = new TreeSet<>(members);
        joining.remove(self);
        return new Join(joining);
    }

    private Step beginAttempt(long nowMs) {
        Set<String> present = seeds.present(nowMs);
        if (!isMajority(present.size())) {
            nextAttemptMs = null;
            return new Wait("waits for a majority of the " + seeds.count() + " seeds" + describeMissingSeeds(nowMs));
        }
        if (!seeds.undetermined(nowMs).isEmpty()) {
            return new Wait("waits for a first response from the seeds " + seeds.undetermined(nowMs));
        }
        if (!seeds.isSeed(self, nowMs)) {
            return new Wait("is not a seed and waits for the seeds to begin a cluster" + describeMissingSeeds(nowMs));
        }
        if (nextAttemptMs == null) {
            long before =
                    present.stream().filter(node -> node.compareTo(self) < 0).count();
            nextAttemptMs = nowMs + pauses.applyAsLong(before * STAGGER_MS, before * STAGGER_MS);
        }
        if (nowMs < nextAttemptMs) {
            return new Wait(describeWait());
        }
        postponed = false;
        promise(new Request(round + 1, self));
        Set<String> others = new TreeSet<>(present);
        others.remove(self);
        return new Ask(
                new Request(round, self), others, Math.min(WAIT_MAX_MS, WAIT_MIN_MS << Math.min(failures, 2)), nowMs);
    }

    /**
     * Evaluates the replies to an attempt.
     *
     * @param replies by the address of the seed. Seeds that did not reply in time are missing
     */
    synchronized Step onReplies(Ask ask, Map<String, Reply> replies, long nowMs) {
        Set<String> needed = new TreeSet<>(ask.nodes());
        needed.addAll(seeds.present(nowMs));
        Set<String> promised = new TreeSet<>(Set.of(self));
        long highest = round;
        for (Map.Entry<String, Reply> from : replies.entrySet()) {
            Reply reply = from.getValue();
            if (reply.promised()) {
                promised.add(from.getKey());
                needed.addAll(reply.present());
            }
            highest = Math.max(highest, reply.round());
            if (!reply.members().isEmpty() && !reply.members().equals(Set.of(self))) {
                return join(reply.members());
            }
        }
        needed.removeAll(promised);
        if (ask.request().round() != round || !self.equals(promisedTo)) {
            return new Wait(describeWait());
        }
        boolean inTime = nowMs - ask.askedMs() < SeedStates.SILENT_MS;
        if (inTime && needed.isEmpty() && isMajority(promised.size())) {
            begun = true;
            return new Begin();
        }
        if (highest > round) {
            round = highest;
            promisedTo = null;
        }
        failures++;
        nextAttemptMs = nowMs + pauseMs();
        return new Wait("waits for the promise of " + hostPorts(needed) + " that this broker may begin a cluster"
                + describeMissingSeeds(nowMs));
    }

    boolean isMajority(int promises) {
        return promises >= Math.max(required, seeds.count() / 2 + 1);
    }

    /** The pause grows with each failure and is random, so that two brokers do not disturb each other for ever. */
    private long pauseMs() {
        long least = PAUSE_MIN_MS << Math.min(failures, DOUBLINGS_MAX);
        return pauses.applyAsLong(least, 2 * least);
    }

    // steps of a member that does not serve clients yet

    /** Asks a seed for its cluster, not for a promise. The round is lower than any other. */
    static Request membershipQuery(String self) {
        return new Request(-1, self);
    }

    /**
     * The seeds whose brokers may be outside of the cluster. The caller asks them for their addresses, and passes these
     * to {@link #addNode}.
     */
    synchronized List<String> seedsOutside(Set<String> cluster) {
        return seeds.seedsOutside(cluster);
    }

    /** Adds the address of a broker that answers at a seed. */
    synchronized void addNode(String node) {
        known.add(node);
    }

    /** The brokers to ask whether the same seeds have formed another cluster. */
    synchronized Set<String> nodesOutside(Set<String> cluster) {
        Set<String> outside = new TreeSet<>(known);
        outside.removeAll(cluster);
        outside.remove(self);
        return outside;
    }

    /**
     * Whether this broker must leave its cluster, and why. The smaller of two clusters ends. If they are equal, the one
     * without the lowest address ends. Both sides come to the same result. This broker must see the other cluster twice
     * in a row, because gossip takes time to inform all members of each other.
     *
     * @param replies of the brokers that {@link #nodesOutside} returned
     */
    synchronized Optional<String> reasonToLeave(Collection<Reply> replies, Set<String> cluster) {
        Optional<Set<String>> stronger = replies.stream()
                .map(Reply::members)
                .filter(members -> !members.isEmpty() && !cluster.isEmpty() && !sharesMember(members, cluster))
                .filter(members -> BY_PRECEDENCE.compare(members, cluster) > 0)
                .findFirst();
        boolean again = sawOtherCluster;
        sawOtherCluster = stronger.isPresent();
        return stronger.filter(members -> again)
                .map(members ->
                        "the same seeds have formed another cluster, which this broker joins: " + hostPorts(members));
    }

    /**
     * Whether both sets contain the same member. This broker does not count, because its address may stand for its
     * previous process.
     */
    private boolean sharesMember(Set<String> members, Set<String> cluster) {
        return members.stream().anyMatch(member -> !member.equals(self) && cluster.contains(member));
    }

    // texts for people

    private String describeWait() {
        return promisedTo == null || promisedTo.equals(self)
                ? "waits for its next attempt to begin a cluster"
                : "waits for " + hostPort(promisedTo) + " to begin a cluster, as this broker has promised it";
    }

    private String describeMissingSeeds(long nowMs) {
        List<String> missing = seeds.describeMissing(nowMs);
        return missing.isEmpty() ? "" : ": " + String.join(", ", missing);
    }

    static List<String> hostPorts(Collection<String> nodes) {
        return nodes.stream().map(BootstrapPromise::hostPort).sorted().toList();
    }

    /** The host and port of an Akka address. */
    private static String hostPort(String node) {
        return node.substring(node.indexOf('@') + 1);
    }
}
