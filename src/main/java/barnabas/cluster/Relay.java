package barnabas.cluster;

import barnabas.model.BrokerId;
import java.util.Collections;
import java.util.Set;

/** Whether a third broker reaches a member to which this broker has no link (rules F2, F7). */
enum Relay {
    NONE,
    /** The third broker is a member too, so Akka's gossip passes through it. */
    BY_MEMBER,
    /** The third broker waits to be admitted, and passes on no gossip. */
    BY_NEWCOMER;

    /** @param linkedMembers the brokers whose links lead to a member's process */
    static Relay of(Set<BrokerId> relays, Set<BrokerId> linkedMembers) {
        if (relays.isEmpty()) {
            return NONE;
        }
        return Collections.disjoint(relays, linkedMembers) ? BY_NEWCOMER : BY_MEMBER;
    }
}
