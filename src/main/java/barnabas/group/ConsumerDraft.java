package barnabas.group;

import barnabas.group.ConsumerGroupRecord.AssignmentComputed;
import barnabas.group.ConsumerGroupRecord.EpochBumped;
import barnabas.group.ConsumerGroupRecord.Forgotten;
import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.ConsumerGroupRecord.MemberReconciled;
import barnabas.group.ConsumerGroupRecord.MemberSubscribed;
import barnabas.group.ConsumerGroupRecord.MemberTargeted;
import barnabas.group.ConsumerGroupRecord.RegexResolved;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;

/**
 * Collects the records of a decision on a consumer group, and applies them to a copy of the group's state. So later
 * parts of the decision see the result of earlier ones, and a failed write leaves nothing behind.
 */
final class ConsumerDraft {
    private final String group;
    private final GroupType type;
    private final ConsumerState state;
    private final ConsumerSettings settings;
    private final Topics topics;
    private final long nowMs;
    private final List<GroupRecord> records = new ArrayList<>();

    ConsumerDraft(
            String group, GroupType type, ConsumerState before, ConsumerSettings settings, Topics topics, long nowMs) {
        this.type = type;
        this.group = group;
        this.state = before.copy();
        this.settings = settings;
        this.topics = topics;
        this.nowMs = nowMs;
    }

    String group() {
        return group;
    }

    GroupType type() {
        return type;
    }

    ConsumerState state() {
        return state;
    }

    Topics topics() {
        return topics;
    }

    long nowMs() {
        return nowMs;
    }

    List<GroupRecord> records() {
        return records;
    }

    void add(GroupRecord record) {
        records.add(
                type == GroupType.SHARE && record instanceof ConsumerGroupRecord of ? new ShareMembership(of) : record);
        state.replay(record);
    }

    /** Creates the group without a member. */
    void create() {
        bumpEpoch(true);
    }

    /**
     * Applies the join or heartbeat of a member. Writes what has changed in its subscription. If that changes what the
     * group consumes, the group gets a new epoch and new target assignments. Then the member goes one step towards its
     * target assignment.
     *
     * @param before null if the member is new
     * @param from the current assignment of the member
     * @param owned the partitions that the member says it owns, null if it did not send them
     * @param topicsChanged whether the group's topics may have changed since its epoch began
     * @param mayKnow whether the member's client may know of a topic
     */
    void applyHeartbeat(
            @Nullable ConsumerMember before,
            ConsumerMember member,
            CurrentAssignment from,
            @Nullable Set<TopicIdPartition> owned,
            boolean topicsChanged,
            Predicate<String> mayKnow) {
        if (!member.equals(before)) {
            add(new MemberSubscribed(group, member));
        }
        boolean subscribes = before == null || !member.subscribesLike(before);
        // Check the topics also before new target assignments are computed, because these must match the hash of their
        // epoch.
        if (subscribes || topicsChanged || state.epoch() > state.assignmentEpoch()) {
            resolveRegexes(mayKnow);
            bumpEpoch(subscribes);
        }
        if (state.epoch() > state.assignmentEpoch()) {
            assign();
        }
        String id = member.id();
        CurrentAssignment next = from.reconcile(
                state.target(id),
                state.assignmentEpoch(),
                owned,
                partition -> type == GroupType.SHARE || state.isFreeFor(id, partition));
        if (!next.equals(state.current(id))) {
            add(new MemberReconciled(group, id, next));
        }
    }

    /**
     * Removes members. Their partitions become free. The other members get new target assignments with their next
     * heartbeats.
     */
    void remove(List<String> memberIds) {
        memberIds.forEach(this::addTombstones);
        forgetUnusedRegexes();
        bumpEpoch(true);
    }

    /** A static member has restarted under another id. It keeps its target assignment. */
    void replace(ConsumerMember former, ConsumerMember renamed) {
        Set<TopicIdPartition> target = state.target(former.id());
        addTombstones(former.id());
        add(new MemberSubscribed(group, renamed));
        add(new MemberTargeted(group, renamed.id(), target));
    }

    private void addTombstones(String memberId) {
        add(new Forgotten(group, Kind.CURRENT, memberId));
        add(new Forgotten(group, Kind.TARGET, memberId));
        add(new Forgotten(group, Kind.MEMBER, memberId));
    }

    /** Deletes the whole group. The tombstones are in the same order as in Kafka. */
    void deleteGroup() {
        List<String> ids = state.members().stream().map(ConsumerMember::id).toList();
        ids.forEach(this::addTombstones);
        List.copyOf(state.regexes().keySet()).forEach(regex -> add(new Forgotten(group, Kind.REGEX, regex)));
        add(new Forgotten(group, Kind.ASSIGNMENT, ""));
        add(new Forgotten(group, Kind.GROUP, ""));
    }

    /** Begins a new epoch if the topics have changed, or in any case. */
    private void bumpEpoch(boolean inAnyCase) {
        long hash = TopicsHash.of(state.topics(), topics);
        if (inAnyCase || hash != state.metadataHash()) {
            add(new EpochBumped(group, state.epoch() + 1, hash));
        }
    }

    private void resolveRegexes(Predicate<String> mayKnow) {
        for (String regex : usedRegexes()) {
            Set<String> found = TopicRegex.resolve(regex, topics.names()).stream()
                    .filter(mayKnow)
                    .collect(Collectors.toUnmodifiableSet());
            if (!found.equals(state.regexes().get(regex))) {
                add(new RegexResolved(group, regex, found, nowMs));
            }
        }
        forgetUnusedRegexes();
    }

    private void forgetUnusedRegexes() {
        Set<String> unused = new HashSet<>(state.regexes().keySet());
        unused.removeAll(usedRegexes());
        unused.forEach(regex -> add(new Forgotten(group, Kind.REGEX, regex)));
    }

    private Set<String> usedRegexes() {
        return state.members().stream()
                .map(ConsumerMember::regex)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private void assign() {
        String assignor = ServerAssignors.of(type, state.members(), settings.assignors());
        for (Map.Entry<String, Set<TopicIdPartition>> target :
                ServerAssignors.assign(assignor, state, topics).entrySet()) {
            if (!target.getValue().equals(state.target(target.getKey()))) {
                add(new MemberTargeted(group, target.getKey(), target.getValue()));
            }
        }
        add(new AssignmentComputed(group, state.epoch(), nowMs));
    }
}
