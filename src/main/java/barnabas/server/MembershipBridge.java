package barnabas.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import barnabas.broker.BrokerActors;
import barnabas.cluster.BrokerRoles;
import barnabas.cluster.MemberEvents;
import barnabas.events.Events;
import barnabas.log.directory.KnownPeers;
import barnabas.log.directory.KnownPeers.Address;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.replication.ReplicationLinks;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the replication links what Akka's membership knows about the other brokers: their addresses, when one of
 * them may be dead, and which processes are no members any more (rules T4, F4, F9). The addresses are stored in the data
 * directory, so that after a restart the links need not wait for the membership.
 */
final class MembershipBridge {
    sealed interface Command {}

    private record Membership(ClusterDomainEvent event) implements Command {}

    /** The brokers that the cluster's metadata contain now. */
    record Registered(Set<BrokerId> brokers) implements Command {}

    private record Written(@Nullable Throwable failure) implements Command {}

    private record Fence(BrokerId broker, long incarnation) implements Command {}

    /** A member that is down hands over within a second. Gossip may need as long to tell it (rule F9). */
    private static final Duration FENCE_AFTER = Duration.ofSeconds(2);

    private final ActorContext<Command> context;
    private final BrokerId self;
    private final ReplicationLinks links;
    private final KnownPeers peerStore;
    private final IntSupplier featureLevel;
    private final Executor blocking;
    private final Events events;
    private final MemberEvents memberEvents;
    private final Map<BrokerId, Address> peers = new TreeMap<>();

    // The membership by the events that this actor has got. Akka's own state can be ahead of them, or behind.
    private final Map<UniqueAddress, Member> members = new HashMap<>();
    private final Set<Member> unreachable = new HashSet<>();

    private boolean writing;
    private boolean changed;

    /** Null until this broker's metadata are up to date. */
    private @Nullable Set<BrokerId> registered;

    private MembershipBridge(
            ActorContext<Command> context,
            BrokerId self,
            ReplicationLinks links,
            KnownPeers peerStore,
            IntSupplier featureLevel,
            Executor blocking,
            Events events) {
        this.context = context;
        this.self = self;
        this.links = links;
        this.peerStore = peerStore;
        this.featureLevel = featureLevel;
        this.blocking = blocking;
        this.events = events;
        this.memberEvents = new MemberEvents(self);
    }

    /** Blocks at its start, to read a small file. */
    static Behavior<Command> create(
            BrokerId self,
            ReplicationLinks links,
            KnownPeers peerStore,
            IntSupplier featureLevel,
            Executor blocking,
            Events events) {
        return Behaviors.setup(context -> {
            context.setLoggerName(MembershipBridge.class);
            return new MembershipBridge(context, self, links, peerStore, featureLevel, blocking, events).start();
        });
    }

    private Behavior<Command> start() {
        peerStore.read().forEach(this::connect);
        ActorRef<ClusterDomainEvent> events = context.messageAdapter(ClusterDomainEvent.class, Membership::new);
        Cluster.get(context.getSystem()).subscriptions().tell(Subscribe.create(events, ClusterDomainEvent.class));
        return Behaviors.receive(Command.class)
                .onMessage(Membership.class, this::onMembership)
                .onMessage(Written.class, this::onWritten)
                .onMessage(Registered.class, this::onRegistered)
                .onMessage(Fence.class, this::onFence)
                .build();
    }

    private Behavior<Command> onMembership(Membership membership) {
        if (akka.cluster.Cluster.get(context.getSystem()).isTerminated()) {
            return Behaviors.same(); // this broker is no member any more, and Akka reports all others as removed
        }
        ClusterDomainEvent event = membership.event();
        memberEvents.of(event, System.currentTimeMillis()).ifPresent(events::emit);
        track(event).flatMap(BrokerRoles::broker).ifPresent(this::connectAndStore);
        if (event instanceof ClusterEvent.UnreachableMember lost) {
            suspect(lost.member(), "unreachable");
        } else if (event instanceof ClusterEvent.ReachableMember reachable) {
            BrokerRoles.broker(reachable.member())
                    .ifPresent(broker -> context.getLog().info("broker={} is reachable again", broker));
        } else if (event instanceof ClusterEvent.MemberExited
                || event instanceof ClusterEvent.MemberDowned
                || event instanceof ClusterEvent.MemberRemoved) {
            Member member = ((ClusterEvent.MemberEvent) event).member();
            suspect(member, member.status().toString());
            if (event instanceof ClusterEvent.MemberRemoved) {
                forgetRemoved(Set.of(member));
            }
            if (!(event instanceof ClusterEvent.MemberExited)) {
                fenceLater(member);
            }
        }
        return Behaviors.same();
    }

    /** Returns the member that has changed. */
    private Optional<Member> track(ClusterDomainEvent event) {
        return switch (event) {
            case ClusterEvent.UnreachableMember lost -> {
                unreachable.add(lost.member());
                yield Optional.of(lost.member());
            }
            case ClusterEvent.ReachableMember reachable -> {
                unreachable.remove(reachable.member());
                yield Optional.of(reachable.member());
            }
            case ClusterEvent.MemberRemoved removed -> {
                members.remove(removed.member().uniqueAddress());
                unreachable.remove(removed.member());
                yield Optional.of(removed.member());
            }
            case ClusterEvent.MemberEvent changed -> {
                members.put(changed.member().uniqueAddress(), changed.member());
                yield Optional.of(changed.member());
            }
            default -> Optional.empty();
        };
    }

    private void suspect(Member member, String reason) {
        BrokerRoles.broker(member).filter(broker -> !broker.equals(self)).ifPresent(broker -> {
            context.getLog().info("broker={} may be offline: {}", broker, reason);
            links.suspect(broker);
        });
    }

    private void fenceLater(Member member) {
        BrokerRoles.broker(member)
                .filter(broker -> !broker.equals(self))
                .ifPresent(broker -> BrokerRoles.incarnation(member)
                        .ifPresent(incarnation ->
                                context.scheduleOnce(FENCE_AFTER, context.getSelf(), new Fence(broker, incarnation))));
    }

    private Behavior<Command> onFence(Fence fence) {
        if (featureLevel.getAsInt() >= FeatureLevel.FENCES) {
            links.fence(fence.broker(), fence.incarnation());
        }
        return Behaviors.same();
    }

    private void connectAndStore(BrokerId broker) {
        BrokerActors.memberOf(broker, members.values(), unreachable)
                .flatMap(BrokerRoles::replicationAddress)
                .ifPresent(place -> {
                    if (connect(broker, place)) {
                        storePeers();
                    }
                });
    }

    private boolean connect(BrokerId broker, Address place) {
        if (broker.equals(self) || place.equals(peers.put(broker, place))) {
            return false;
        }
        // The link resolves the name when it connects. Here that would block an actor's thread.
        links.setPeerAddress(broker, InetSocketAddress.createUnresolved(place.host(), place.replicationPort()));
        return true;
    }

    private Behavior<Command> onRegistered(Registered now) {
        registered = now.brokers();
        forgetRemoved(Set.of());
        return Behaviors.same();
    }

    /**
     * Forgets the brokers that are neither registered nor members (rule W10). A new broker is a member BEFORE it
     * registers.
     *
     * @param gone members that Akka has removed. Its state may still have them
     */
    private void forgetRemoved(Set<Member> gone) {
        if (registered == null) {
            return;
        }
        Set<BrokerId> removed = new HashSet<>(peers.keySet());
        removed.removeAll(registered);
        for (Member member : Cluster.get(context.getSystem()).state().getMembers()) {
            if (!gone.contains(member)) {
                BrokerRoles.broker(member).ifPresent(removed::remove);
            }
        }
        removed.forEach(links::forget);
        if (peers.keySet().removeAll(removed)) {
            storePeers();
        }
    }

    /** One write at a time. Changes that arrive meanwhile are written afterwards. */
    private void storePeers() {
        changed = true;
        if (writing) {
            return;
        }
        writing = true;
        changed = false;
        Map<BrokerId, Address> now = new TreeMap<>(peers);
        context.pipeToSelf(
                CompletableFuture.runAsync(() -> peerStore.write(now), blocking),
                (done, failure) -> new Written(failure));
    }

    private Behavior<Command> onWritten(Written written) {
        writing = false;
        if (written.failure() != null) {
            context.getLog()
                    .warn(
                            "the addresses of other brokers cannot be stored for the next start: {}",
                            written.failure().toString());
        } else if (changed) {
            storePeers();
        }
        return Behaviors.same();
    }
}
