package barnabas.balance;

import barnabas.config.BalanceMode;
import barnabas.config.BalanceSettings;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the balancer does, from the election of its controller until the next one. A new controller plans anew,
 * because the metadata have all moves that are under way. Times are those of a monotonic clock. For one thread at a
 * time.
 */
public final class BalanceDecider {
    /**
     * What to do, in this order.
     *
     * @param announcement the moves that will even out the loads, if operators are to be told of them now (rule W7)
     * @param cancellations see rule W15. Report each with {@link #cancelled} or {@link #failed}
     * @param moves those that begin now. Report each with {@link #began} or {@link #failed}
     */
    public record Step(Plan plan, List<Move> announcement, List<Move> cancellations, List<Move> moves) {}

    /** Evening out is not urgent. A broker begins to receive one replica for it in this time (rule W14). */
    public static final Duration PACE = Duration.ofMillis(400);

    /** Longer than the default session of a group's member. */
    private static final Duration COORDINATOR_STAYS = Duration.ofSeconds(60);

    /** Leaders and in-sync replicas change without the metadata. So unfinished work is looked at this often. */
    private static final long RECHECK_MS = 1_000;

    /** With more partitions, an idle balancer skips intervals, so that its cost does not grow with the cluster. */
    private static final int PARTITIONS_PER_INTERVAL = 10_000;

    private final BalanceSettings settings;
    private final Map<String, Integer> internalFactors;
    private final BrokerWatch brokers;
    private final History history;
    private final UsageHistory usage = new UsageHistory();
    private final MoveWatch underWay = new MoveWatch();
    private final Announcements announcements = new Announcements();
    private final LeaderLosses losses = new LeaderLosses();

    private @Nullable MetadataImage plannedImage;
    private Map<BrokerId, BrokerStatus> plannedStatuses = Map.of();
    private long planDueMs;
    private long usageAddedMs;
    private long usageDueMs;

    /** @param internalFactors the configured replication factors of internal topics, by name */
    public BalanceDecider(BalanceSettings settings, Map<String, Integer> internalFactors, long electedMs) {
        this.settings = settings;
        this.internalFactors = Map.copyOf(internalFactors);
        this.brokers = new BrokerWatch(settings, electedMs);
        this.history = new History(settings.settle());
        this.planDueMs = electedMs;
        this.usageAddedMs = electedMs - settings.interval().toMillis();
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
        return !seen.image().equals(plannedImage)
                || !brokers.statuses().equals(plannedStatuses)
                || (nowMs >= planDueMs && !losses.asksForRest(seen, nowMs));
    }

    /** Whether to ask the brokers BEFORE the next plan: in each interval, and for new brokers and partitions. */
    public boolean needsUsage(Observation seen, long nowMs) {
        Usage known = usage.usage();
        return nowMs >= usageDueMs
                || seen.up().stream()
                        .anyMatch(broker -> seen.reachable().contains(broker)
                                && !known.disks().containsKey(broker))
                || (!usage.knowsAllPartitions(seen.image())
                        && seen.image().topics().values().stream().anyMatch(topic -> lacksSize(topic, seen, known)));
    }

    private static boolean lacksSize(TopicImage topic, Observation seen, Usage known) {
        return topic.partitions().stream()
                .map(partition -> new PartitionId(topic.name(), partition.partition(), topic.id()))
                .anyMatch(id -> !known.partitions().containsKey(id.topicIdPartition()) && seen.leader(id) != null);
    }

    public void addUsage(Map<BrokerId, UsageReport> reports, MetadataImage image, long nowMs) {
        usage.add(reports, image, nowMs);
        usageAddedMs = nowMs;
        usageDueMs = nowMs + settings.interval().toMillis();
    }

    /** The copies about which each broker is to be asked BEFORE the next plan. */
    public Map<BrokerId, List<TopicIdPartition>> copiesToAskAbout(Observation seen, long nowMs) {
        return underWay.copiesToAskAbout(seen, nowMs);
    }

    public void addCopies(Map<BrokerId, CopyReport> reports, long nowMs) {
        underWay.addReports(reports, nowMs);
    }

    public Step decide(Observation seen, long nowMs) {
        Facts facts = gatherFacts(seen, nowMs);
        MoveSchedule schedule = new MoveSchedule(facts, Planner.plan(facts, BalanceMode.ON), announcements, nowMs);
        prepareNextPlan(seen, schedule, nowMs);
        return schedule.step();
    }

    private Facts gatherFacts(Observation seen, long nowMs) {
        Usage known = usage.usage();
        brokers.observe(seen, nowMs);
        history.observe(seen, nowMs);
        underWay.observe(seen, known, nowMs);
        return new Facts(
                seen, BalancePolicy.of(seen.image()), settings, internalFactors, known, brokers, history, underWay);
    }

    private void prepareNextPlan(Observation seen, MoveSchedule schedule, long nowMs) {
        plannedImage = seen.image();
        plannedStatuses = brokers.statuses();
        if (schedule.isIdle()) {
            underWay.resetCopiedBytes();
        }
        int intervals = schedule.isIdle() ? Math.max(1, seen.image().partitionCount() / PARTITIONS_PER_INTERVAL) : 1;
        usageDueMs = usageAddedMs + intervals * settings.interval().toMillis();
        boolean isUnfinished = !schedule.isIdle() || schedule.hasStuckPartitions() || needsUsage(seen, nowMs);
        planDueMs = isUnfinished ? nowMs + (schedule.hasReadyMoves() ? PACE.toMillis() : RECHECK_MS) : usageDueMs;
    }

    /** A move has begun. {@code leader} is the partition's leader before it, or null if there was none. */
    public void began(Move move, @Nullable BrokerId leader) {
        history.began(move, leader);
        if (move.leader() == null) {
            underWay.began(move);
        } else {
            losses.onMovedByBalancer();
        }
    }

    public void cancelled(Move back) {
        history.cancelled(back);
        underWay.began(back);
    }

    /** A move or a cancellation was refused, or its result is unknown. The plan shows the {@code cause}. */
    public void failed(Move move, String cause) {
        history.failed(move, cause);
    }
}
