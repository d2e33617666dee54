package barnabas.cluster;

import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.event.EventStream;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.FailureDetector;
import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.ReplicationLinks.Liveness;
import com.typesafe.config.Config;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Akka's failure detector for one other member. It answers as {@link Reachability} decides (rule F7). Akka creates it
 * by its name ({@code akka.cluster.failure-detector.implementation-class}) at the member's first heartbeat, and does
 * not tell it which member that is. So it knows only the heartbeats until {@link #attach} finds it. Thread-safe.
 */
public final class LinkFailureDetector implements FailureDetector {
    /** @param members see {@link Detour#of} */
    record Target(BrokerId broker, ReplicationLinks links, Map<BrokerId, Detour> members) {}

    private final Reachability reachability = new Reachability(nowMs());
    private @Nullable Target target;

    /** Of the member's process. A broker of 0.1.0 does not announce it, so the first living one on the link counts. */
    private OptionalLong incarnation = OptionalLong.empty();

    /** Called by Akka. */
    public LinkFailureDetector(Config config, EventStream events) {}

    /** Lets the link decide about a member, if this broker is among those that monitor it. Can be repeated. */
    static void attach(Cluster cluster, Member member, Target target) {
        Option<FailureDetector> found =
                ((DefaultFailureDetectorRegistry<Address>) cluster.failureDetector()).failureDetector(member.address());
        if (found.isDefined() && found.get() instanceof LinkFailureDetector detector) {
            detector.watch(target, BrokerRoles.incarnation(member));
        }
    }

    synchronized void watch(Target watched, OptionalLong announced) {
        target = watched;
        incarnation = announced.isPresent() ? announced : incarnation;
    }

    @Override
    public synchronized boolean isAvailable() {
        return reachability.isReachable(target == null ? Reachability.Link.UNKNOWN : link(target), nowMs());
    }

    private Reachability.Link link(Target to) {
        Liveness known = to.links().liveness(to.broker()).orElse(null);
        if (known != null && known.alive() && incarnation.isEmpty()) {
            incarnation = OptionalLong.of(known.incarnation());
        }
        boolean isItsLink = known != null && incarnation.equals(OptionalLong.of(known.incarnation()));
        if (known != null && isItsLink && (known.alive() || known.refused())) {
            return known.alive() ? Reachability.Link.ALIVE : Reachability.Link.REFUSED;
        }
        // A relay does not say which process it reaches. If that is a newer one, the relay itself reports the member.
        if (Detour.of(to.links().relaysFor(to.broker()), to.members()) == Detour.THROUGH_MEMBER) {
            return Reachability.Link.RELAYED;
        }
        return isItsLink ? Reachability.Link.SILENT : Reachability.Link.UNKNOWN;
    }

    /** Always true, because Akka creates a detector only for a heartbeat. */
    @Override
    public boolean isMonitoring() {
        return true;
    }

    @Override
    public synchronized void heartbeat() {
        reachability.onHeartbeat(nowMs());
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
