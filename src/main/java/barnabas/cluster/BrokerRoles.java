package barnabas.cluster;

import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import barnabas.broker.Shards;
import barnabas.log.directory.KnownPeers.Address;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Encodes and decodes what a broker announces in its Akka cluster roles: its id, the port for replication on the host
 * of its Akka address, the highest feature level that it supports, the incarnation with which its links introduce it
 * (rule F6), and its limit of replicas. Other versions ignore roles that they do not know.
 */
public final class BrokerRoles {
    private static final String BROKER = "broker-";
    private static final String REPLICATION = "replication-";
    private static final String FEATURES = "features-";
    private static final String INCARNATION = "incarnation-";
    private static final String REPLICAS_MAX = "replicas-max-";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private BrokerRoles() {}

    public static List<String> of(BrokerId broker, int replicationPort, long incarnation, int replicasMax) {
        return List.of(
                Shards.role(broker),
                REPLICATION + replicationPort,
                FEATURES + FeatureLevel.NEWEST,
                INCARNATION + incarnation,
                REPLICAS_MAX + replicasMax);
    }

    /** Tells the processes of one broker apart. Empty for a broker of 0.1.0. */
    public static OptionalLong incarnation(Member member) {
        return incarnation(member.getRoles());
    }

    public static OptionalLong incarnation(Collection<String> roles) {
        return roles.stream()
                .filter(role -> role.matches(INCARNATION + "\\d{1,18}"))
                .mapToLong(role -> Long.parseLong(role.substring(INCARNATION.length())))
                .findFirst();
    }

    /** Empty if the member is not a broker. */
    public static Optional<BrokerId> broker(Member member) {
        return broker(member.getRoles());
    }

    static Optional<BrokerId> broker(Collection<String> roles) {
        OptionalInt number = number(roles, BROKER);
        return number.isPresent() ? Optional.of(new BrokerId(number.getAsInt())) : Optional.empty();
    }

    /** The brokers whose members are up: admitted, and neither leaving nor downed. */
    public static Set<BrokerId> up(ClusterEvent.CurrentClusterState state) {
        Set<BrokerId> up = new HashSet<>();
        for (Member member : state.getMembers()) {
            if (ClusterFormationActor.ADMITTED_STATUSES.contains(member.status())) {
                broker(member).ifPresent(up::add);
            }
        }
        return up;
    }

    /** All ids in the roles. A broker has one, but roles that come from the network can name several. */
    static List<BrokerId> brokers(Collection<String> roles) {
        return numbers(roles, BROKER).mapToObj(BrokerId::new).toList();
    }

    /** The highest feature level that a member supports. The first release does not announce it. */
    public static int highestLevel(Member member) {
        return number(member.getRoles(), FEATURES).orElse(FeatureLevel.FIRST);
    }

    /** The broker's {@code limits.replicas}. Empty for a broker before 0.3.0, or if the limit is beyond any cluster. */
    public static OptionalInt replicasMax(Collection<String> roles) {
        return number(roles, REPLICAS_MAX);
    }

    /** The address where other brokers reach a member. Empty if it has no port for replication. */
    public static Optional<Address> replicationAddress(Member member) {
        Optional<String> host = member.address().getHost();
        Optional<Integer> port = member.address().getPort();
        OptionalInt replication = number(member.getRoles(), REPLICATION);
        return host.isPresent() && port.isPresent() && replication.isPresent()
                ? Optional.of(new Address(host.get(), port.get(), replication.getAsInt()))
                : Optional.empty();
    }

    private static OptionalInt number(Collection<String> roles, String prefix) {
        return numbers(roles, prefix).findFirst();
    }

    private static IntStream numbers(Collection<String> roles, String prefix) {
        return roles.stream()
                .filter(role -> role.startsWith(prefix))
                .map(role -> role.substring(prefix.length()))
                .filter(digits -> NUMBER.matcher(digits).matches())
                .mapToInt(Integer::parseInt);
    }
}
