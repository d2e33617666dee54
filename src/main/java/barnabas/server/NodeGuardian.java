package barnabas.server;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import barnabas.broker.BrokerEntity;
import barnabas.broker.Shards;
import barnabas.cluster.ClusterFormationActor;
import barnabas.cluster.QuorumJoinDecider;
import barnabas.config.ConfigException;
import barnabas.replication.TcpReplicationLinks;
import barnabas.server.config.NodeConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The root of a broker's actors. It starts the broker's parts in their order, and stops them again.
 *
 * <pre>
 * starting --cluster formed: start replicas; registered and verified: bind ports--> serving
 * serving  --Stop, told to leave, or downed--> handing over --other brokers lead, and clients know--> draining
 * serving  --removed from its cluster--> draining --requests answered--> closing --replicas closed--> closed
 * starting --any of these--> closing
 * </pre>
 */
final class NodeGuardian {
    sealed interface Command {}

    /** Stops the broker. {@code replyTo} gets a reply when everything is closed, or the time for that is over. */
    record Stop(ActorRef<Stopped> replyTo) implements Command {}

    enum Stopped {
        LOGS_CLOSED,
        LOGS_STILL_CLOSING
    }

    /** Another broker or an operator has told this member to leave (rule F8). */
    private record Left() implements Command {}

    /** The member is down, but the broker still has its links (rule F9). */
    private record Downed() implements Command {}

    /** A change of the membership that does not end this member. */
    private record Ignored() implements Command {}

    /** The broker is no longer part of its cluster and cannot hand over (rule F3), or its actor system is ending. */
    private record Removed(String reason) implements Command {}

    private record StateLogLost(String reason) implements Command {}

    private record WatchStateLog() implements Command {}

    private record Linked(TcpReplicationLinks links) implements Command {}

    private record Formed() implements Command {}

    private record Unlinked() implements Command {}

    private record CheckCluster() implements Command {}

    private record WakeBroker() implements Command {}

    private record BrokerAwake(ActorRef<BrokerEntity.Command> broker) implements Command {}

    private record Bound(BoundListeners servers) implements Command {}

    private record CannotServe(Throwable cause) implements Command {}

    private record HandedOver(long leaderships) implements Command {}

    private record Drain() implements Command {}

    private record Drained() implements Command {}

    private record CloseNow() implements Command {}

    private record BrokerEnded(ActorRef<BrokerEntity.Command> broker) implements Command {}

    /** Rule F4: the guardian checks this often whether the broker's own entity may start, and whether it may lead. */
    private static final Duration WAKE_EVERY = Duration.ofMillis(200);

    private static final Duration CLUSTER_CHECK_INTERVAL = Duration.ofSeconds(5);

    /** When the log first says that the broker waits to be admitted to the cluster, and how often it repeats that. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(5);

    private static final Duration WARN_EVERY = Duration.ofSeconds(30);

    /** For this long, clients still get responses that name the new leaders. */
    private static final Duration LINGER_AFTER_HAND_OVER = Duration.ofMillis(200);

    /** Long polls may take their time to end. A stop does not wait for all of it. */
    private static final Duration DRAIN_MAX = Duration.ofMillis(1500);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final NodeConfig config;
    private final NodeParts parts;
    private final CompletableFuture<BoundListeners> started;
    private final Consumer<String> onRemoved;
    private final Runnable onLeaving;
    private final CompletableFuture<Void> verified = new CompletableFuture<>();
    private final CompletableFuture<Done> closed = new CompletableFuture<>();
    private final List<ActorRef<Stopped>> stopRequesters = new ArrayList<>();
    private final WaitForAdmission admission = new WaitForAdmission();
    private long warnOutsideAt = System.nanoTime() + WARN_AFTER.toNanos();
    private boolean inOtherCluster;
    private Stopped stopped = Stopped.LOGS_CLOSED;

    /** When the broker was told to stop, after which its process has a fixed time. */
    private @Nullable Long stopBegunNanos;

    private @Nullable String restartReason;
    private @Nullable Shards shards;
    private @Nullable ActorRef<BrokerEntity.Command> broker;

    private NodeGuardian(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeConfig config,
            NodeParts parts,
            CompletableFuture<BoundListeners> started,
            Consumer<String> onRemoved,
            Runnable onLeaving) {
        this.context = context;
        this.timers = timers;
        this.config = config;
        this.parts = parts;
        this.started = started;
        this.onRemoved = onRemoved;
        this.onLeaving = onLeaving;
    }

    /**
     * @param started completes when the broker serves clients, or fails with the reason why it cannot
     * @param onRemoved called when everything is closed because the broker is no longer part of its cluster
     * @param onLeaving called when the broker begins to stop because it was told to leave. {@link Stop} must follow
     */
    static Behavior<Command> create(
            NodeConfig config,
            NodeStorage storage,
            CompletableFuture<BoundListeners> started,
            Consumer<String> onRemoved,
            Runnable onLeaving) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(NodeGuardian.class);
            context.pipeToSelf(
                    BrokerPorts.bind(context.getSystem(), config, storage),
                    (links, cause) -> cause == null ? new Linked(links) : new CannotServe(cause));
            return Behaviors.receive(Command.class)
                    .onMessage(Linked.class, linked -> {
                        NodeParts parts = new NodeParts(context.getSystem(), config, storage, linked.links());
                        return new NodeGuardian(context, timers, config, parts, started, onRemoved, onLeaving)
                                .starting();
                    })
                    .onMessage(CannotServe.class, cannot -> {
                        started.completeExceptionally(cannot.cause());
                        return Behaviors.same();
                    })
                    .onMessage(Stop.class, stop -> {
                        stop.replyTo().tell(Stopped.LOGS_CLOSED);
                        return Behaviors.ignore();
                    })
                    .build();
        }));
    }

    private Behavior<Command> starting() {
        watchMembership();
        watchStateLog();
        join();
        ActorRef<Command> self = context.getSelf();
        parts.startForming(context, new ClusterFormationActor.Listener() {
            @Override
            public void formed() {
                self.tell(new Formed());
            }

            @Override
            public void verified() {
                verified.complete(null);
            }

            @Override
            public void refused(String reason) {
                self.tell(new CannotServe(new ConfigException(reason)));
            }
        });
        return Behaviors.receive(Command.class)
                .onMessage(Formed.class, formed -> onFormed())
                .onMessage(CheckCluster.class, check -> onCheckCluster())
                .onMessage(WakeBroker.class, wake -> onWakeBroker())
                .onMessage(BrokerAwake.class, this::onBrokerAwake)
                .onMessage(BrokerEnded.class, this::onBrokerEnded)
                .onMessage(Bound.class, this::onBound)
                .onMessage(CannotServe.class, this::onCannotServe)
                .onMessage(Stop.class, stop -> onStop(stop, null))
                .onMessage(Left.class, left -> onLeft(null))
                .onMessage(Downed.class, down -> onDowned(null))
                .onMessage(Ignored.class, other -> Behaviors.same())
                .onMessage(Removed.class, gone -> onRemoved(gone, null))
                .onMessage(StateLogLost.class, lost -> onRemoved(new Removed(lost.reason()), null))
                .build();
    }

    /** Whatever ends the broker's membership or its actor system, the broker first closes what is open. */
    private void watchMembership() {
        ActorSystem<Void> system = context.getSystem();
        ActorRef<Command> self = context.getSelf();
        Cluster cluster = Cluster.get(system.classicSystem());
        ActorRef<MemberEvent> members = context.messageAdapter(MemberEvent.class, event -> toCommand(event, cluster));
        cluster.subscribe(Adapter.toClassic(members), ClusterEvent.initialStateAsEvents(), MemberEvent.class);
        parts.fencedBy().thenAccept(other -> {
            self.tell(new Removed("broker " + other + " says that it is no member any more"));
            // Otherwise the end of the actor system would wait ten seconds for the others to let it leave.
            cluster.down(cluster.selfAddress());
        });
        ActorRef<ThisActorSystemQuarantinedEvent> quarantined = context.messageAdapter(
                ThisActorSystemQuarantinedEvent.class,
                event -> new Removed(
                        "it was quarantined by " + event.remoteAddress().address()));
        system.classicSystem()
                .eventStream()
                .subscribe(Adapter.toClassic(quarantined), ThisActorSystemQuarantinedEvent.class);
        ActorRef<QuorumJoinDecider.Leaves> leaves =
                context.messageAdapter(QuorumJoinDecider.Leaves.class, leaving -> new Removed(leaving.reason()));
        system.classicSystem().eventStream().subscribe(Adapter.toClassic(leaves), QuorumJoinDecider.Leaves.class);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "close-broker", () -> {
            self.tell(new Removed("its actor system is ending"));
            return closed;
        });
    }

    private static Command toCommand(MemberEvent event, Cluster cluster) {
        if (!event.member().uniqueAddress().equals(cluster.selfUniqueAddress())) {
            return new Ignored();
        } else if (event instanceof ClusterEvent.MemberLeft || event instanceof ClusterEvent.MemberExited) {
            return new Left();
        }
        boolean down = event instanceof ClusterEvent.MemberDowned || event instanceof ClusterEvent.MemberRemoved;
        return down ? new Downed() : new Ignored();
    }

    private void watchStateLog() {
        ActorRef<Command> self = context.getSelf();
        parts.stateLogLost().thenAccept(reason -> self.tell(new StateLogLost(reason)));
    }

    /**
     * Without {@code state.log}, this broker can neither vote nor follow another leader, while other brokers rely on
     * it. A broker without others continues to serve committed records instead (decision 31).
     */
    private Behavior<Command> onStateLogLost(StateLogLost lost, BoundListeners servers) {
        if (!parts.isOnlyBroker()) {
            return onRemoved(new Removed(lost.reason()), servers);
        }
        timers.startSingleTimer(new WatchStateLog(), CLUSTER_CHECK_INTERVAL);
        return Behaviors.same();
    }

    private void join() {
        timers.startTimerWithFixedDelay(new CheckCluster(), CLUSTER_CHECK_INTERVAL);
        ActorRef<Command> self = context.getSelf();
        parts.join().whenComplete((joining, failure) -> {
            if (failure != null) {
                self.tell(new CannotServe(failure));
            }
        });
    }

    /**
     * If the controller is in another Akka cluster, this broker starts again, in order to join that one (rule F3). It
     * must notice this twice in a row, because a leader may just have gone.
     */
    private Behavior<Command> onCheckCluster() {
        boolean still = inOtherCluster;
        inOtherCluster = parts.isInOtherCluster();
        parts.updateStartStatus();
        if (inOtherCluster && still) {
            context.getSelf().tell(new Removed("the controller is in another Akka cluster"));
        }
        return Behaviors.same();
    }

    /** Rule F4: the broker opens its replicas whether or not other brokers are there. */
    private Behavior<Command> onFormed() {
        parts.startMembershipBridge(context);
        Shards started = parts.startShards(entity -> context.getSelf().tell(new BrokerAwake(entity)));
        shards = started;
        wakeBroker();
        CompletionStage<BoundListeners> bound =
                parts.startMetadata(context, started, verified).thenCompose(parts::startServers);
        context.pipeToSelf(bound, (servers, cause) -> cause == null ? new Bound(servers) : new CannotServe(cause));
        return Behaviors.same();
    }

    private void wakeBroker() {
        timers.startTimerWithFixedDelay(new WakeBroker(), Duration.ZERO, WAKE_EVERY);
    }

    private Behavior<Command> onWakeBroker() {
        Cluster cluster = Cluster.get(context.getSystem().classicSystem());
        boolean admitted = ClusterFormationActor.isAdmitted(cluster);
        WaitForAdmission.Step step = admission.next(admitted, parts.isLinkedToItsCluster(), System.nanoTime());
        if (step != WaitForAdmission.Step.WAIT && broker == null && shards != null) {
            shards.startBroker();
        }
        if (step == WaitForAdmission.Step.RUN_WITHOUT_LEADING) {
            parts.giveAwayLeaderships();
        } else if (step == WaitForAdmission.Step.RUN && broker != null) {
            timers.cancel(new WakeBroker());
        }
        if (!admitted && System.nanoTime() - warnOutsideAt > 0) {
            warnOutsideAt = System.nanoTime() + WARN_EVERY.toNanos();
            context.getLog()
                    .info(
                            "this broker waits to join the cluster: status={} members={} unreachable={}",
                            cluster.selfMember().status(),
                            cluster.state().members(),
                            cluster.state().unreachable());
        }
        return Behaviors.same();
    }

    private Behavior<Command> onBrokerAwake(BrokerAwake awake) {
        if (!awake.broker().equals(broker)) {
            broker = awake.broker();
            context.watchWith(broker, new BrokerEnded(broker));
        }
        return Behaviors.same();
    }

    private Behavior<Command> onBrokerEnded(BrokerEnded ended) {
        if (ended.broker().equals(broker)) {
            context.getLog()
                    .warn(
                            "the actor that runs this broker's replicas has ended and is started again path={}",
                            ended.broker().path());
            broker = null;
            wakeBroker();
        }
        return Behaviors.same();
    }

    private Behavior<Command> onBound(Bound bound) {
        timers.cancel(new CheckCluster());
        started.complete(bound.servers());
        parts.reportStarted();
        return Behaviors.receive(Command.class)
                .onMessage(BrokerAwake.class, this::onBrokerAwake)
                .onMessage(BrokerEnded.class, this::onBrokerEnded)
                .onMessage(WakeBroker.class, wake -> onWakeBroker())
                .onMessage(Stop.class, stop -> onStop(stop, bound.servers()))
                .onMessage(Left.class, left -> onLeft(bound.servers()))
                .onMessage(Downed.class, down -> onDowned(bound.servers()))
                .onMessage(Removed.class, gone -> onRemoved(gone, bound.servers()))
                .onMessage(StateLogLost.class, lost -> onStateLogLost(lost, bound.servers()))
                .onMessage(WatchStateLog.class, again -> {
                    watchStateLog();
                    return Behaviors.same();
                })
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onCannotServe(CannotServe cannot) {
        started.completeExceptionally(cannot.cause());
        return Behaviors.same();
    }

    // leaving: because the broker was told to stop, or because it was removed from its cluster

    private Behavior<Command> onStop(Stop stop, @Nullable BoundListeners servers) {
        stopRequesters.add(stop.replyTo());
        stopBegunNanos = System.nanoTime();
        parts.reportStopping("it was told to stop");
        if (servers == null) {
            leave();
            return close();
        }
        return handOver(servers, parts.stopTimes().handOver());
    }

    private Behavior<Command> onLeft(@Nullable BoundListeners servers) {
        context.getLog().info("broker={} stops: it was told to leave the cluster", config.brokerId());
        parts.reportStopping("it was told to leave the cluster");
        onLeaving.run();
        return servers == null ? close() : handOver(servers, parts.stopTimes().handOver());
    }

    private Behavior<Command> onDowned(@Nullable BoundListeners servers) {
        restartBecause("it was downed");
        return servers == null ? close() : handOver(servers, StopTimes.HAND_OVER_MIN);
    }

    /**
     * The other brokers learn about this while this one still responds. It does not wait until all of them know (rule
     * F5).
     */
    private void leave() {
        Cluster cluster = Cluster.get(context.getSystem().classicSystem());
        if (restartReason == null && cluster.state().members().size() > 1) {
            cluster.leave(cluster.selfAddress());
        }
    }

    private Behavior<Command> onRemoved(Removed gone, @Nullable BoundListeners servers) {
        restartBecause(gone.reason());
        return servers == null ? close() : drain(servers);
    }

    private void restartBecause(String reason) {
        context.getLog().warn("broker={} is closing: {}", config.brokerId(), reason);
        restartReason = reason;
        parts.reportStopping(reason);
    }

    private Behavior<Command> onLateStop(Stop stop) {
        stopRequesters.add(stop.replyTo());
        return Behaviors.same();
    }

    // handing over: the broker still accepts requests, and names the new leader where it no longer leads

    private Behavior<Command> handOver(BoundListeners servers, Duration most) {
        context.pipeToSelf(
                parts.handOver(context, most),
                (leaderships, cause) -> new HandedOver(leaderships == null ? 0 : leaderships));
        return Behaviors.receive(Command.class)
                .onMessage(HandedOver.class, done -> onHandedOver(done, servers))
                .onMessage(Drain.class, farewell -> drain(servers))
                .onMessage(BrokerEnded.class, this::onBrokerEndedBefore)
                .onMessage(BrokerAwake.class, this::onBrokerAwake)
                .onMessage(Stop.class, this::onLateStop)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onHandedOver(HandedOver done, BoundListeners servers) {
        leave();
        if (done.leaderships() == 0) {
            return drain(servers);
        }
        context.getLog().info("leaderships={} handed over", done.leaderships());
        timers.startSingleTimer(new Drain(), LINGER_AFTER_HAND_OVER);
        return Behaviors.same();
    }

    // draining: the broker accepts no more requests, and answers those that it has accepted

    private Behavior<Command> drain(BoundListeners servers) {
        context.pipeToSelf(
                parts.drain(
                        servers,
                        Collections.min(List.of(DRAIN_MAX, timeToClose().dividedBy(2)))),
                (done, cause) -> new Drained());
        return Behaviors.receive(Command.class)
                .onMessage(Drained.class, drained -> close())
                .onMessage(BrokerEnded.class, this::onBrokerEndedBefore)
                .onMessage(BrokerAwake.class, this::onBrokerAwake)
                .onMessage(Stop.class, this::onLateStop)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /** An entity that ends by itself is not started again while the broker stops. */
    private Behavior<Command> onBrokerEndedBefore(BrokerEnded ended) {
        if (ended.broker().equals(broker)) {
            broker = null;
        }
        return Behaviors.same();
    }

    // closing: the replicas flush their logs and mark them as clean

    private Behavior<Command> close() {
        timers.cancelAll();
        if (broker == null) {
            return closed();
        }
        broker.tell(new BrokerEntity.Stop());
        timers.startSingleTimer(new CloseNow(), timeToClose());
        return Behaviors.receive(Command.class)
                .onMessage(BrokerEnded.class, ended -> closed())
                .onMessage(CloseNow.class, late -> onCloseNow())
                .onMessage(Stop.class, this::onLateStop)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /** What the steps before have left. The links and the data directory are closed after it. */
    private Duration timeToClose() {
        return parts.stopTimes()
                .closeAfter(Duration.ofNanos(stopBegunNanos == null ? 0 : System.nanoTime() - stopBegunNanos));
    }

    private Behavior<Command> onCloseNow() {
        context.getLog().warn("the broker did not stop cleanly: its logs were not closed in time");
        stopped = Stopped.LOGS_STILL_CLOSING;
        return closed();
    }

    /** The other brokers must learn that this one no longer leads BEFORE its links close. */
    private Behavior<Command> closed() {
        if (shards != null) {
            shards.stop();
        }
        context.pipeToSelf(parts.closeLinks(), (done, cause) -> new Unlinked());
        return Behaviors.receive(Command.class)
                .onMessage(Unlinked.class, unlinked -> finishStop())
                .onMessage(Stop.class, this::onLateStop)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /** {@link Incarnation} ends the actor system, after the responses have been sent. */
    private Behavior<Command> finishStop() {
        stopRequesters.forEach(replyTo -> replyTo.tell(stopped));
        closed.complete(Done.getInstance());
        if (restartReason != null && stopRequesters.isEmpty()) {
            onRemoved.accept(restartReason);
        }
        return Behaviors.receive(Command.class)
                .onMessage(Stop.class, stop -> {
                    stop.replyTo().tell(stopped);
                    return Behaviors.same();
                })
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }
}
