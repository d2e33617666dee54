package barnabas.cluster;

import akka.actor.AbstractActorWithTimers;
import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.DowningProvider;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Removes dead brokers from the Akka cluster, as {@link Downing} decides. Akka creates this class by its name
 * ({@code akka.cluster.downing-provider-class}), so the broker passes in what it knows through an extension of the
 * actor system ({@link DowningInputs}). Each check also gives the links to the {@link LinkFailureDetector}s that Akka
 * has created meanwhile.
 */
public class LinkDowning extends DowningProvider {
    private static final Logger LOG = LoggerFactory.getLogger(LinkDowning.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Set<MemberStatus> JOINING_STATUSES = Set.of(MemberStatus.joining(), MemberStatus.weaklyUp());

    /** Called by Akka. */
    public LinkDowning(ActorSystem system) {}

    /**
     * A shard never moves to another broker. So there is no need to wait until the actors of a dead one have surely
     * ended.
     */
    @Override
    public FiniteDuration downRemovalMargin() {
        return FiniteDuration.Zero();
    }

    @Override
    public Option<Props> downingActorProps() {
        return Option.apply(Props.create(Downer.class, Downer::new));
    }

    /** What the broker knows apart from Akka's membership. Until this is set, it removes no member. */
    public static final class DowningInputs implements Extension {
        private record Sources(BrokerId self, Supplier<Set<BrokerId>> voters, ReplicationLinks links) {}

        private static final Id ID = new Id();

        private volatile @Nullable Sources sources;

        public static DowningInputs of(ActorSystem system) {
            return ID.get(system);
        }

        public void set(BrokerId self, Supplier<Set<BrokerId>> voters, ReplicationLinks links) {
            sources = new Sources(self, voters, links);
        }
    }

    private static final class Id extends AbstractExtensionId<DowningInputs> {
        @Override
        public DowningInputs createExtension(ExtendedActorSystem system) {
            return new DowningInputs();
        }
    }

    private static final class Downer extends AbstractActorWithTimers {
        private record Check() {}

        private final Cluster cluster = Cluster.get(getContext().getSystem());
        private final DowningInputs known = DowningInputs.of(getContext().getSystem());
        private @Nullable Downing downing;

        @Override
        public void preStart() {
            timers().startTimerWithFixedDelay("look", new Check(), CHECK_INTERVAL);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Check.class, check -> check()).build();
        }

        private void check() {
            DowningInputs.Sources sources = known.sources;
            if (sources == null) {
                return;
            }
            Downing policy = downing == null ? new Downing(sources.self()) : downing;
            downing = policy;
            ReplicationLinks links = sources.links();
            List<Downing.Peer> peers = new ArrayList<>();
            Map<String, Address> addresses = new HashMap<>();
            CurrentClusterState state = cluster.state();
            Map<BrokerId, Detour> members = membersAsDetours(state, links);
            for (Member member : state.getMembers()) {
                BrokerId broker = BrokerRoles.broker(member).orElse(null);
                if (broker == null || member.uniqueAddress().equals(cluster.selfUniqueAddress())) {
                    continue;
                }
                LinkFailureDetector.attach(cluster, member, new LinkFailureDetector.Target(broker, links, members));
                if (!member.status().equals(MemberStatus.down())) {
                    String node = member.uniqueAddress().toString();
                    boolean unreachable = state.getUnreachable().contains(member);
                    boolean upAndLinked = members.get(broker) == Detour.THROUGH_MEMBER;
                    Detour detour = Detour.of(links.relaysFor(broker), members);
                    peers.add(new Downing.Peer(node, broker, unreachable, upAndLinked, detour));
                    addresses.put(node, member.address());
                }
            }
            Downing.Decision decision = policy.decide(
                    new Downing.ClusterView(sources.voters().get(), links.contacts(), peers, links.nowMs()));
            decision.nodes().forEach(node -> down(node, addresses.get(node)));
            if (decision.downsItself()) {
                LOG.warn("this broker downs itself, so that the only broker between it and the others can join");
                cluster.down(cluster.selfAddress());
            }
        }

        private static Map<BrokerId, Detour> membersAsDetours(CurrentClusterState state, ReplicationLinks links) {
            Map<BrokerId, Detour> detours = new HashMap<>();
            for (Member member : state.getMembers()) {
                Detour kind = JOINING_STATUSES.contains(member.status())
                        ? Detour.THROUGH_JOINING_MEMBER
                        : Detour.THROUGH_MEMBER;
                BrokerRoles.broker(member)
                        .filter(broker -> !member.status().equals(MemberStatus.down()))
                        .filter(broker -> links.liveness(broker)
                                .filter(link -> isProcessOf(member, link))
                                .isPresent())
                        .ifPresent(broker -> detours.put(broker, kind));
            }
            return detours;
        }

        /** A member of 0.1.0 does not announce its incarnation. */
        private static boolean isProcessOf(Member member, ReplicationLinks.Liveness link) {
            return BrokerRoles.incarnation(member).orElse(link.incarnation()) == link.incarnation();
        }

        private void down(String node, @Nullable Address address) {
            if (address != null) {
                LOG.info("member={} does not respond and is removed from the cluster", node);
                cluster.down(address);
            }
        }
    }
}
