package barnabas.client.consume;

import akka.actor.Cancellable;
import barnabas.client.net.Backoff;
import barnabas.client.net.Brokers;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.RequestFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a consumer in its group. It sends the heartbeats that {@link GroupMember} composes, and tells the owner which
 * partitions are assigned and revoked. The group knows topics by their ids, and this class translates
 * them into names.
 */
final class GroupSession {
    private static final int VERSION_MAX = 1;
    private static final int LEAVE_ATTEMPTS_MAX = 4;

    /** Reads the partitions that the group assigns. Called in the loop. */
    interface Owner {
        /** The owner begins to read these partitions. */
        void onAssigned(Set<TopicPartition> partitions);

        /** The owner stops reading these partitions, and calls {@link #releaseRevoked} when it has released them. */
        void onRevoked(Set<TopicPartition> partitions);

        /** The owner stops reading these partitions. Other members may already own them. */
        void onLost(Set<TopicPartition> partitions);

        /** The group rejects this member. */
        void onRefused(Failure failure);
    }

    private final Loop loop;
    private final Brokers brokers;
    private final Coordinator coordinator;
    private final Heartbeats heartbeats;
    private final GroupMember member;
    private final Owner owner;
    private final Map<TopicPartition, GroupMember.PartitionKey> parts = new HashMap<>();
    /** Assigned partitions whose topic name is not known yet. */
    private final Set<GroupMember.PartitionKey> unresolved = new HashSet<>();

    private final Backoff retries;
    private @Nullable Cancellable timer;
    private boolean requestPending;
    private boolean heartbeatDue;
    private boolean closed;
    private int leaveAttempts;
    private Runnable onLeft = () -> {};

    GroupSession(
            Loop loop,
            Brokers brokers,
            Coordinator coordinator,
            Heartbeats heartbeats,
            GroupMember.MemberConfig config,
            Owner owner) {
        this.loop = loop;
        this.brokers = brokers;
        this.coordinator = coordinator;
        this.heartbeats = heartbeats;
        this.member = new GroupMember(config, Uuid.randomUuid().toString());
        this.owner = owner;
        this.retries = coordinator.newRetryBackoff();
    }

    void join() {
        heartbeat();
    }

    GroupOffsets.Identity identity() {
        return new GroupOffsets.Identity(member.memberId(), member.epoch());
    }

    /** The owner has released revoked partitions. */
    void releaseRevoked(Set<TopicPartition> partitions) {
        Set<GroupMember.PartitionKey> given = new HashSet<>();
        partitions.forEach(partition -> {
            GroupMember.PartitionKey part = parts.remove(partition);
            if (part != null) {
                given.add(part);
            }
        });
        apply(member.onRevoked(given));
    }

    /** Leaves the group. {@code then} runs when the coordinator has responded or cannot be reached. */
    void leave(Runnable then) {
        if (closed || !member.mayBeKnown()) {
            close();
            then.run();
            return;
        }
        member.leave();
        onLeft = then;
        heartbeatNow();
    }

    void close() {
        closed = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Must be called whenever there is newer metadata. */
    void onMetadata() {
        if (!unresolved.isEmpty()) {
            assign(Set.copyOf(unresolved));
        }
    }

    private void heartbeatNow() {
        if (requestPending) {
            heartbeatDue = true;
        } else {
            heartbeat();
        }
    }

    private void heartbeat() {
        if (closed) {
            return;
        }
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        requestPending = true;
        heartbeatDue = false;
        boolean leaving = member.epoch() < 0;
        // The heartbeat is composed when it is sent, because finding the coordinator may take a while.
        coordinator.send(
                heartbeats.api,
                VERSION_MAX,
                version -> heartbeats.request(member.heartbeat()),
                new Coordinator.Reply() {
                    @Override
                    public void on(ApiMessage response, short version) {
                        requestPending = false;
                        onAnswer(heartbeats.response(response), leaving);
                    }

                    @Override
                    public void failed(RequestFailure failure, Errors error) {
                        requestPending = false;
                        onFailure(failure, error, leaving);
                    }
                });
    }

    private void onAnswer(ConsumerGroupHeartbeatResponseData response, boolean leaving) {
        Errors error = Errors.forCode(response.errorCode());
        if (leaving) {
            endOrLeaveAgain(coordinator.checkTransient(error));
            return;
        }
        if (coordinator.checkTransient(error)) {
            member.onHeartbeatLost();
            schedule(retries.next());
            return;
        }
        retries.reset();
        GroupMember.Step step = member.on(response);
        if (step.refusal() != null) {
            refuse(step.refusal(), response.errorMessage());
        } else {
            apply(step);
        }
    }

    private void refuse(Errors error, @Nullable String detail) {
        String message = "group=" + coordinator.key() + " rejected this member: error=" + error
                + (detail == null ? "" : " " + detail);
        close();
        owner.onRefused(Failure.of(Remedy.GIVE_UP, message, error.exception(message)));
    }

    private void onFailure(RequestFailure failure, Errors error, boolean leaving) {
        if (leaving) {
            endOrLeaveAgain(true);
            return;
        }
        if (failure.isFatal()) {
            refuse(Errors.UNSUPPORTED_VERSION, failure.getMessage());
        } else if (coordinator.checkFatal(error)) {
            refuse(error, failure.getMessage());
        } else {
            member.onHeartbeatLost();
            schedule(retries.next());
        }
    }

    /** The coordinator may just have moved. A member that it still knows blocks its partitions for a whole session. */
    private void endOrLeaveAgain(boolean leaveLost) {
        if (leaveLost && ++leaveAttempts < LEAVE_ATTEMPTS_MAX) {
            schedule(retries.next());
            return;
        }
        close();
        Runnable then = onLeft;
        onLeft = () -> {};
        then.run();
    }

    private void apply(GroupMember.Step step) {
        if (!step.lost().isEmpty()) {
            Set<TopicPartition> lost = names(step.lost());
            lost.forEach(parts::remove);
            unresolved.removeAll(step.lost());
            owner.onLost(lost);
        }
        if (!step.revoke().isEmpty()) {
            revoke(step.revoke());
        }
        if (!step.assign().isEmpty()) {
            assign(step.assign());
        }
        if (heartbeatDue || step.heartbeatMs() == 0) {
            heartbeatNow();
        } else if (!requestPending) {
            schedule(Duration.ofMillis(step.heartbeatMs()));
        }
    }

    private void revoke(Set<GroupMember.PartitionKey> revoked) {
        Set<GroupMember.PartitionKey> unassigned = new HashSet<>(revoked);
        unassigned.retainAll(unresolved);
        unresolved.removeAll(revoked);
        Set<TopicPartition> named = names(revoked);
        if (!named.isEmpty()) {
            owner.onRevoked(named);
        }
        if (!unassigned.isEmpty()) {
            loop.execute(() -> apply(member.onRevoked(unassigned)));
        }
    }

    private Set<TopicPartition> names(Set<GroupMember.PartitionKey> some) {
        Set<TopicPartition> names = new HashSet<>();
        parts.forEach((name, part) -> {
            if (some.contains(part)) {
                names.add(name);
            }
        });
        return names;
    }

    private void assign(Set<GroupMember.PartitionKey> assigned) {
        Set<TopicPartition> named = new HashSet<>();
        for (GroupMember.PartitionKey part : assigned) {
            String topic = brokers.metadata().name(part.topicId());
            if (topic == null) {
                unresolved.add(part);
            } else {
                unresolved.remove(part);
                TopicPartition partition = new TopicPartition(topic, part.partition());
                parts.put(partition, part);
                named.add(partition);
            }
        }
        if (!unresolved.isEmpty()) {
            brokers.refreshSoon();
        }
        if (!named.isEmpty()) {
            owner.onAssigned(named);
        }
    }

    private void schedule(Duration delay) {
        if (closed) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timer = loop.after(delay, this::heartbeatNow);
    }
}
