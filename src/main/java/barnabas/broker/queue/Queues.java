package barnabas.broker.queue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Deliveries;
import barnabas.queue.QueueStatus;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.SessionEnd;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The share partitions that this broker leads, with one actor for each group that uses it. Thread-safe. */
public final class Queues implements ShareLeaders {
    /** A connection has had sessions of several groups. No group has this name. */
    private static final String SEVERAL_GROUPS = "";

    private record Running(ActorRef<ShareGroupActor.Command> actor, ShareGroupActor.Gate gate) {
        /** Returns false if the actor has stopped. */
        boolean tell(ShareGroupActor.Call call) {
            boolean entered = gate.enter();
            if (entered) {
                actor.tell(call);
            }
            return entered;
        }
    }

    private final ActorSystem<?> system;
    private final QueueContext context;
    private final BatchCache cache;
    private final ShareStatuses statuses;
    private final ConcurrentMap<String, Running> groups = new ConcurrentHashMap<>();
    private final ConcurrentMap<Long, String> groupsByConnection = new ConcurrentHashMap<>();
    private final AtomicInteger sessions = new AtomicInteger();
    private final AtomicLong numbers = new AtomicLong();

    public Queues(ActorSystem<?> system, QueueContext context) {
        this.system = system;
        this.context = context;
        this.cache = new BatchCache(context.configs().memoryBytesMax());
        this.statuses = new ShareStatuses(context, new LogReads(context::replica, context.coldReads(), cache));
    }

    /**
     * Handles a ShareFetch or a ShareAcknowledge. After one that opens a session, the caller has to report the end of
     * its connection.
     *
     * @return the ticket of the request
     */
    public long handle(String group, ShareRequest request, ShareReply reply) {
        long ticket = numbers.incrementAndGet();
        ShareGroupActor.Call call = new ShareGroupActor.Handle(ticket, request, reply);
        if (request.epoch() == ShareRequest.OPENS) {
            groupsByConnection.merge(request.connection(), group, (a, b) -> a.equals(b) ? a : SEVERAL_GROUPS);
            startAndTell(group, call);
        } else if (!tell(group, call)) {
            reply.send(ShareResponse.refused(ticket, ShareResponse.NO_SESSION), Map.of());
        }
        return ticket;
    }

    /** See {@link Deliveries#stopWaiting}. */
    public void stopWaiting(String group, long ticket) {
        tell(group, new ShareGroupActor.StopWaiting(ticket));
    }

    /** See {@link Deliveries#cancel}. */
    public void cancel(String group, long ticket, String member) {
        tell(group, new ShareGroupActor.Cancel(ticket, member));
    }

    /** Closes the sessions of a connection (rule Q2). */
    public void disconnected(long connection, SessionEnd end) {
        String group = groupsByConnection.remove(connection);
        ShareGroupActor.Call call = new ShareGroupActor.Disconnected(connection, end);
        if (SEVERAL_GROUPS.equals(group)) {
            groups.values().forEach(running -> running.tell(call));
        } else if (group != null) {
            tell(group, call);
        }
    }

    @Override
    public CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions) {
        CompletableFuture<Void> dropped = new CompletableFuture<>();
        return tell(group, new ShareGroupActor.Drop(partitions, dropped))
                ? dropped
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
            String group, Map<TopicIdPartition, Long> startOffsets) {
        CompletableFuture<Map<TopicIdPartition, QueueStatus>> reply = new CompletableFuture<>();
        if (!tell(group, new ShareGroupActor.GetStatus(startOffsets.keySet(), reply))) {
            reply.complete(Map.of());
        }
        return reply.thenCompose(open -> statuses.of(group, startOffsets, open));
    }

    @Override
    public CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, RedeliveryRequest request) {
        long ticket = numbers.incrementAndGet();
        CompletableFuture<Redelivered> reply = new CompletableFuture<>();
        startAndTell(group, new ShareGroupActor.Redeliver(ticket, partition, request, reply));
        return reply;
    }

    /** Called when a replica has announced itself as the leader of a partition of {@code __consumer_offsets}. */
    public void coordinatorFound() {
        groups.values().forEach(running -> running.tell(new ShareGroupActor.CoordinatorFound()));
    }

    /** The number of share sessions. */
    public int sessions() {
        return sessions.get();
    }

    /** What open records, delayed records and cached batches take (rule Q33). */
    public long memoryBytes() {
        cache.trim();
        return cache.memoryBytes();
    }

    /** Returns false if the group has no actor. */
    private boolean tell(String group, ShareGroupActor.Call call) {
        Running running = groups.get(group);
        return running != null && running.tell(call);
    }

    private void startAndTell(String group, ShareGroupActor.Call call) {
        groups.compute(group, (name, running) -> running != null && running.tell(call) ? running : start(group, call));
    }

    private Running start(String group, ShareGroupActor.Call call) {
        ShareGroupActor.Gate gate = new ShareGroupActor.Gate();
        gate.enter(); // BEFORE the actor runs, or it could stop at once
        Behavior<ShareGroupActor.Command> behavior = ShareGroupActor.create(
                actor -> new GroupDriver(group, context, cache, sessions, actor),
                cache,
                gate,
                () -> stopped(group, gate));
        ActorRef<ShareGroupActor.Command> actor =
                system.systemActorOf(behavior, "share-group-" + numbers.incrementAndGet(), Props.empty());
        actor.tell(call);
        return new Running(actor, gate);
    }

    private void stopped(String group, ShareGroupActor.Gate gate) {
        if (groups.computeIfPresent(group, (name, running) -> running.gate().equals(gate) ? null : running) == null) {
            context.meters().queues().forget(group);
        }
    }
}
