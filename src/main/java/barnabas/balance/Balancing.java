package barnabas.balance;

import barnabas.config.BalanceMode;
import barnabas.config.BalanceSettings;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the balancer does, from the election of its controller until the next one. A new controller plans anew,
 * because the metadata have all moves that are under way. Times are those of a monotonic clock. For one thread at a
 * time.
 */
public final class Balancing {
    /**
     * What to do, in this order.
     *
     * @param announcement the moves that will even out the loads, if operators are to be told of them now (rule W7)
     * @param cancellations see rule W15
     * @param moves those that begin now. Report each with {@link #began} or {@link #failed}
     */
    public record Step(Plan plan, List<Move> announcement, List<Move> cancellations, List<Move> moves) {}

    /** Evening out is not urgent. A broker begins to receive one replica for it in this time (rule W14). */
    public static final Duration PACE = Duration.ofMillis(400);

    /** Longer than the default session of a group's member. */
    private static final Duration COORDINATOR_STAYS = Duration.ofSeconds(60);

    /** Leaders and in-sync replicas change without the metadata. So unfinished work is looked at this often. */
    private static final long RECHECK_MS = 1_000;

    private final BalanceSettings settings;
    private final Map<String, Integer> internalFactors;
    private final BrokerWatch brokers;
    private final History history;
    private final UsageHistory usage = new UsageHistory();

    private @Nullable MetadataImage plannedImage;
    private Map<BrokerId, BrokerStatus> plannedStatuses = Map.of();
    private long planDueMs;
    private long usageDueMs;
    private OptionalLong announcedMs = OptionalLong.empty();

    /** @param internalFactors the configured replication factors of internal topics, by name */
    public Balancing(BalanceSettings settings, Map<String, Integer> internalFactors, long electedMs) {
        this.settings = settings;
        this.internalFactors = Map.copyOf(internalFactors);
        this.brokers = new BrokerWatch(settings.replaceAfter(), electedMs);
        this.history = new History(settings.settle());
        this.planDueMs = electedMs;
        this.usageDueMs = electedMs;
    }

    /**
     * How long a new leader stays if nothing urgent speaks against it (rule W7). Each coordinator begins all sessions
     * of its groups anew, so with a second change they would wait twice for a lost member.
     */
    public static Duration leaderStays(PartitionId partition) {
        return partition.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME) ? COORDINATOR_STAYS : Duration.ZERO;
    }

    /** Looks at the brokers, and says whether a new plan is due. Call this at least once a second. */
    public boolean observe(Observation seen, long nowMs) {
        brokers.observe(seen, nowMs);
        return nowMs >= planDueMs
                || !seen.image().equals(plannedImage)
                || !brokers.statuses().equals(plannedStatuses);
    }

    /** Whether to ask the brokers BEFORE the next plan: in each interval, and for new brokers and partitions. */
    public boolean needsUsage(Observation seen, long nowMs) {
        Usage known = usage.usage();
        return nowMs >= usageDueMs
                || seen.up().stream()
                        .anyMatch(broker -> seen.reachable().contains(broker)
                                && !known.disks().containsKey(broker))
                || seen.image().topics().values().stream().anyMatch(topic -> lacksSize(topic, seen, known));
    }

    private static boolean lacksSize(TopicImage topic, Observation seen, Usage known) {
        return topic.partitions().stream()
                .map(partition -> new PartitionId(topic.name(), partition.partition(), topic.id()))
                .anyMatch(id -> !known.partitions().containsKey(id.topicIdPartition()) && seen.leader(id) != null);
    }

    public void addUsage(Map<BrokerId, UsageReport> reports, MetadataImage image, long nowMs) {
        usage.add(reports, image, nowMs);
        usageDueMs = nowMs + settings.interval().toMillis();
    }

    public Step decide(Observation seen, long nowMs) {
        brokers.observe(seen, nowMs);
        history.observe(seen, nowMs);
        BalancePolicy policy = BalancePolicy.of(seen.image());
        Facts facts = new Facts(seen, policy, settings, internalFactors, usage.usage(), brokers, history);

        Plan whole = Planner.plan(facts, BalanceMode.ON);
        List<Move> allowed = allowed(whole, facts);
        Pauses pauses = new Pauses(facts, whole);
        List<Move> announcement = announce(allowed, pauses, whole, nowMs);
        Function<Move, @Nullable String> pause = move -> pauses.of(move, nowMs - announcedMs.orElse(nowMs));
        List<Move> moves = new MoveLimits(seen, whole.moving(), history.justReceiving())
                .choose(allowed, move -> pause.apply(move) == null && isItsTurn(move, allowed.get(0), whole));

        plannedImage = seen.image();
        plannedStatuses = brokers.statuses();
        boolean isUnfinished = !allowed.isEmpty()
                || needsUsage(seen, nowMs)
                || !whole.moving().isEmpty()
                || whole.stuck().stream().anyMatch(stuck -> stuck.partition() != null);
        boolean isWorking = allowed.stream().anyMatch(move -> pause.apply(move) == null);
        planDueMs = isUnfinished ? nowMs + (isWorking ? PACE.toMillis() : RECHECK_MS) : usageDueMs;

        String paused = allowed.stream()
                .map(pause)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(
                        allowed.size() < whole.moves().size()
                                ? Plan.heldBy(policy.mode().label())
                                : null);
        return new Step(whole.pausedBy(paused), announcement, Cancellations.of(whole.moving(), facts), moves);
    }

    /** The moves that the mode allows (rule W1). */
    private static List<Move> allowed(Plan whole, Facts facts) {
        return switch (facts.policy().mode()) {
            case ON -> whole.moves();
            case REPAIR -> whole.moves().stream()
                    .filter(move -> !move.reason().evensOut())
                    .toList();
                // What operators have asked for must not build on repairs that will not happen.
            case OFF -> whole.moves().isEmpty()
                    ? List.of()
                    : Planner.plan(facts, BalanceMode.OFF).moves();
        };
    }

    private List<Move> announce(List<Move> allowed, Pauses pauses, Plan plan, long nowMs) {
        List<Move> evening =
                allowed.stream().filter(move -> move.reason().evensOut()).toList();
        if (evening.isEmpty() && plan.moving().isEmpty()) {
            announcedMs = OptionalLong.empty();
        }
        if (evening.isEmpty() || announcedMs.isPresent() || pauses.isDisturbed()) {
            return List.of();
        }
        announcedMs = OptionalLong.of(nowMs);
        return evening;
    }

    /**
     * A move that evens out was planned for the loads after all moves of earlier reasons. So these begin first. Moves of
     * replicas also change leaders, so they end before leaders are evened out.
     */
    private static boolean isItsTurn(Move move, Move first, Plan plan) {
        return !move.reason().evensOut()
                || (move.reason() == first.reason()
                        && (move.leader() == null || plan.moving().isEmpty()));
    }

    /** A move has begun. {@code leader} is the partition's leader before it, or null if there was none. */
    public void began(Move move, @Nullable BrokerId leader) {
        history.began(move, leader);
    }

    /** A move or a cancellation was refused, or its result is unknown. The plan shows the {@code cause}. */
    public void failed(Move move, String cause) {
        history.failed(move, cause);
    }
}
