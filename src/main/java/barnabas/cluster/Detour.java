package barnabas.cluster;

import barnabas.model.BrokerId;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;

/** Which kind of third broker relays for a member to which this broker has no link (rules F2, F7). The best first. */
enum Detour {
    /** Akka's gossip passes through it. */
    THROUGH_MEMBER,
    /** It has just joined this side. The other side does not know it, and ignores its gossip. */
    THROUGH_JOINING_MEMBER,
    /** It waits to join, or has joined the other side. */
    THROUGH_OUTSIDER,
    NONE;

    /** @param members the kind of each broker whose link leads to the process of a member */
    static Detour of(Set<BrokerId> relays, Map<BrokerId, Detour> members) {
        return relays.stream()
                .map(relay -> members.getOrDefault(relay, THROUGH_OUTSIDER))
                .min(Comparator.naturalOrder())
                .orElse(NONE);
    }
}
