package barnabas.partition;

import barnabas.consensus.Input;
import barnabas.consensus.Links;
import barnabas.consensus.Membership;
import barnabas.consensus.Message;
import barnabas.consensus.Output.Notice;
import barnabas.consensus.RaftNode;
import barnabas.consensus.RaftNode.Kind;
import barnabas.consensus.ReplicaId;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports as events what happens to a partition and why, as seen by one of its replicas. It looks at the replica after
 * every input. It decides nothing. Used by the replica's actor only.
 */
final class RaftEvents {
    private static final long NEVER = -1;

    private final Events events;
    private final PartitionId id;
    private final BrokerId self;
    private final InstantSource clock;
    private Kind kind = Kind.FOLLOWER;
    private int term = -1;
    private @Nullable ReplicaId leader;
    private @Nullable Membership membership;

    /** The last leader that was known, also while there is none. */
    private @Nullable BrokerId lastLeader;

    private String candidacyReason = "";
    private int attempts;
    private long leaderlessSinceMs = NEVER;
    private long leadsSinceMs = NEVER;
    private @Nullable BrokerId successor;

    RaftEvents(Events events, PartitionId id, BrokerId self, InstantSource clock) {
        this.events = events;
        this.id = id;
        this.self = self;
        this.clock = clock;
    }

    /**
     * Reports what has changed with an input.
     *
     * @param links the links at the moment of the input
     * @param nowMs a time of the monotonic clock
     */
    void reportChanges(Input input, RaftNode node, Links links, long nowMs) {
        Kind now = node.kind();
        ReplicaId leads = node.leader();
        if (leaderlessSinceMs != NEVER
                && now == Kind.FOLLOWER
                && leads != null
                && leads.equals(leader)
                && links.isAlive(leads.broker())) {
            // A candidate that nobody has voted for keeps its leader, so no event ends its time without one.
            leaderKnown(leads.broker());
        }
        if (now == kind && node.term() == term && Objects.equals(leads, leader)) {
            reportVoters(node, now == Kind.LEADER);
            return;
        }
        if (kind == Kind.LEADER && now != Kind.LEADER) {
            resigned(input, node, nowMs);
        }
        if (now != Kind.LEADER && leads == null && leaderlessSinceMs == NEVER) {
            leaderlessSinceMs = nowMs;
        }
        if (kind != Kind.CANDIDATE && (now == Kind.CANDIDATE || now == Kind.LEADER)) {
            candidacyReason = whyCandidate(input, node, links);
            leaderlessSinceMs = leaderlessSinceMs == NEVER ? nowMs : leaderlessSinceMs;
        }
        if (now == Kind.LEADER && kind != Kind.LEADER) {
            elected(node, nowMs);
        } else if (now == Kind.FOLLOWER && leads == null && kind == Kind.CANDIDATE) {
            electionLost(node);
        } else if (now == Kind.FOLLOWER && leads != null && !leads.equals(leader)) {
            reportNewLeader(leads.broker(), node, links, nowMs);
        }
        reportVoters(node, now == Kind.LEADER || (now == Kind.CANDIDATE && leavesEra(node)));
        kind = now;
        term = node.term();
        leader = leads;
    }

    private void elected(RaftNode node, long nowMs) {
        Event elected = event(EventKind.LEADER_ELECTED, candidacyReason)
                .took(nowMs - leaderlessSinceMs)
                .with("epoch", node.term());
        if (attempts > 0) {
            elected = elected.with("attemptsBefore", attempts);
        }
        events.emit(lastLeader == null || lastLeader.equals(self) ? elected : elected.with("before", lastLeader));
        leaderKnown(self);
        leadsSinceMs = nowMs;
    }

    private void reportNewLeader(BrokerId broker, RaftNode node, Links links, long nowMs) {
        String reason = broker.equals(lastLeader) ? "it was elected again" : whyLeaderLost(links);
        Event changed =
                event(EventKind.LEADER_CHANGED, reason).with("leader", broker).with("epoch", node.term());
        events.emit(leaderlessSinceMs == NEVER ? changed : changed.took(nowMs - leaderlessSinceMs));
        leaderKnown(broker);
    }

    private void leaderKnown(BrokerId broker) {
        lastLeader = broker;
        attempts = 0;
        leaderlessSinceMs = NEVER;
        successor = null;
    }

    private void electionLost(RaftNode node) {
        attempts++;
        if (attempts == 1) {
            events.emit(event(EventKind.ELECTION_LOST, "too few voters answered, or another voter has a newer log")
                    .with("epoch", node.term()));
        }
    }

    private void resigned(Input input, RaftNode node, long nowMs) {
        leaderlessSinceMs = nowMs;
        events.emit(event(EventKind.LEADER_RESIGNED, whyResigned(input, node))
                .took(nowMs - leadsSinceMs)
                .with("epoch", term));
    }

    private String whyResigned(Input input, RaftNode node) {
        if (node.kind() == Kind.RESIGNED) {
            return "the leader's log contradicts its committed records";
        } else if (node.diskHangs()) {
            return "its disk does not answer";
        } else if (leavesEra(node)) {
            return whyNewEra(node);
        } else if (successor != null) {
            return "it is handing over to broker " + successor;
        } else if (input instanceof Input.Received received
                && received.message().term() > term) {
            return "broker " + received.message().from().broker() + " is in epoch "
                    + received.message().term();
        } else if (input instanceof Input.LeaderAnnounced announced && announced.epoch() > term) {
            return "broker " + announced.leader().broker() + " leads in epoch " + announced.epoch();
        }
        return "it had no connection to a majority of the voters";
    }

    /** Whether the leader of a mirrored partition has just gone on to a new era (rule Y3). */
    private boolean leavesEra(RaftNode node) {
        return kind == Kind.LEADER && Eras.isMirrored(term) && !Eras.areInOneEra(term, node.term());
    }

    private static String whyNewEra(RaftNode node) {
        return Eras.isPromoted(node.term()) ? "the copy is promoted" : "the voters of the copy change";
    }

    private String whyCandidate(Input input, RaftNode node, Links links) {
        if (input instanceof Input.Received received && received.message() instanceof Message.TakeOver takeOver) {
            return "broker " + takeOver.from().broker() + " handed over the leadership";
        } else if (leavesEra(node)) {
            return whyNewEra(node);
        } else if (node.membership().size() == 1) {
            return "it is the only replica";
        }
        return whyLeaderLost(links);
    }

    /** What has become of the last leader. */
    private String whyLeaderLost(Links links) {
        BrokerId last = lastLeader;
        if (last == null) {
            return "no leader was known";
        } else if (last.equals(self)) {
            return "this broker no longer leads";
        }
        return links.isAlive(last)
                ? "broker " + last + ", the former leader, no longer leads"
                : "broker " + last + ", the former leader, does not answer";
    }

    /** Reports a change of the voters as soon as it is in the log, committed or not. Only one replica reports it. */
    private void reportVoters(RaftNode node, boolean isTheReporter) {
        Membership before = membership;
        Membership now = node.membership();
        if (now.equals(before)) {
            return;
        }
        membership = now;
        if (before != null && isTheReporter) {
            events.emit(event(EventKind.VOTERS_CHANGED, "the replicas are being moved, or a broker has a new disk")
                    .with("from", brokers(before))
                    .with("to", brokers(now)));
        }
    }

    private static List<BrokerId> brokers(Membership membership) {
        return membership.voters().stream().map(ReplicaId::broker).toList();
    }

    /** This leader is about to hand over to another broker. */
    void handsOver(BrokerId to) {
        successor = to;
    }

    void noticed(Notice notice) {
        switch (notice) {
            case DATA_MAY_BE_LOST ->
                events.emit(event(
                        EventKind.DATA_AT_RISK,
                        "acknowledged records may be lost: after a power failure, too few voters are certain"
                                + " to have kept all records"));
            case CONTRADICTION ->
                events.emit(event(
                        EventKind.LOG_CONTRADICTED,
                        "the leader's log contradicts committed records, so the replica has stopped"));
            case TRANSFER_FAILED -> {
                events.emit(event(
                        EventKind.TRANSFER_FAILED,
                        (successor == null ? "the other replica" : "broker " + successor) + " did not take over"));
                successor = null;
            }
            case DISK_HANGS, DISK_ANSWERS -> {} // if a leader steps down because of it, that event names the reason
            case SOUND_AGAIN ->
                events.emit(
                        event(EventKind.REPLICA_ONLINE, "it has caught up with its leader, and its vote counts again"));
        }
    }

    void reportTruncation(long from, long to) {
        events.emit(event(EventKind.LOG_CUT, "the leader has different batches there")
                .with("from", from)
                .with("to", to));
    }

    void reportReset(long at) {
        events.emit(event(EventKind.LOG_REPLACED, "the leader has deleted records that this replica is missing")
                .with("at", at));
    }

    /** Reports a change of the in-sync replicas, as this leader sees them. */
    void reportInSync(Set<BrokerId> before, Set<BrokerId> now, Links links) {
        if (before.isEmpty()) {
            return; // this leader has just been elected
        }
        List<String> why = new ArrayList<>();
        before.stream()
                .filter(broker -> !now.contains(broker))
                .sorted()
                .forEach(broker ->
                        why.add("broker " + broker + (links.isAlive(broker) ? " is behind" : " does not answer")));
        now.stream()
                .filter(broker -> !before.contains(broker))
                .sorted()
                .forEach(broker -> why.add("broker " + broker + " has caught up"));
        events.emit(event(EventKind.IN_SYNC_CHANGED, String.join(", ", why))
                .with("from", sorted(before))
                .with("to", sorted(now)));
    }

    private static List<BrokerId> sorted(Set<BrokerId> brokers) {
        return brokers.stream().sorted().toList();
    }

    private Event event(EventKind what, String cause) {
        return Event.of(what, clock.millis(), cause).at(id.topic(), id.partition());
    }
}
