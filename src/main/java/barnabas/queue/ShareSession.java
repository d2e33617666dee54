package barnabas.queue;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The partitions that one member fetches from this broker (rule Q2). */
final class ShareSession {
    private final String member;
    private final String user;
    private final long openingConnection;
    private final Set<Uuid> seenTopics = new HashSet<>();

    private final Set<TopicIdPartition> named = new HashSet<>();
    private final List<TopicIdPartition> partitions = new ArrayList<>();

    /** The index of the partition whose turn it is (rule Q13). */
    private int turn;

    private @Nullable TopicIdPartition firstInNextTurn;
    private int expectedEpoch = 1;
    private long newestTicket = -1;
    private @Nullable Read newestRead;

    ShareSession(ShareRequest opening) {
        this.member = opening.member();
        this.user = opening.user();
        this.openingConnection = opening.connection();
    }

    String member() {
        return member;
    }

    String user() {
        return user;
    }

    long openingConnection() {
        return openingConnection;
    }

    int expectedEpoch() {
        return expectedEpoch;
    }

    void incrementEpoch() {
        expectedEpoch = expectedEpoch == Integer.MAX_VALUE ? 1 : expectedEpoch + 1;
    }

    /** Returns the ticket of the request before this one. */
    long replaceNewestTicket(long ticket) {
        long previous = newestTicket;
        newestTicket = ticket;
        return previous;
    }

    /** What the newest request with records has locked. */
    @Nullable Read newestRead() {
        return newestRead;
    }

    void setNewestRead(Read read) {
        newestRead = read;
    }

    void markTopicSeen(Uuid topicId) {
        seenTopics.add(topicId);
    }

    /** Whether this broker has known the topic at an earlier fetch. If it does not now, the topic was deleted. */
    boolean hasSeenTopic(Uuid topicId) {
        return seenTopics.contains(topicId);
    }

    boolean has(TopicIdPartition partition) {
        return named.contains(partition);
    }

    /** Returns whether it is new. */
    boolean add(TopicIdPartition partition) {
        return named.add(partition) && partitions.add(partition);
    }

    /** Returns those that it had. */
    Set<TopicIdPartition> removeAll(Collection<TopicIdPartition> forgotten) {
        Set<TopicIdPartition> removed = new LinkedHashSet<>();
        forgotten.stream().filter(named::remove).forEach(removed::add);
        partitions.removeAll(removed);
        seenTopics.retainAll(partitions.stream().map(TopicIdPartition::topicId).collect(Collectors.toSet()));
        return removed;
    }

    /** In no particular order. */
    List<TopicIdPartition> partitions() {
        return partitions;
    }

    void beginNextTurnAt(TopicIdPartition partition) {
        firstInNextTurn = partition;
    }

    /** Offers its partitions in turns, until {@code wantsMore} returns false. The next turn begins after that one. */
    void visitRoundRobin(Predicate<TopicIdPartition> wantsMore) {
        if (firstInNextTurn != null) {
            turn = Math.max(0, partitions.indexOf(firstInNextTurn));
            firstInNextTurn = null;
        }
        boolean goesOn = true;
        for (int left = partitions.size(); left > 0 && goesOn; left--) {
            turn %= partitions.size();
            goesOn = wantsMore.test(partitions.get(turn++));
        }
        // Otherwise the same partition would always be first, and could use up the bytes of each response.
        turn += goesOn ? 1 : 0;
    }
}
