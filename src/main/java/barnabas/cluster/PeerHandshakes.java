package barnabas.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides to which brokers this one must introduce itself, and which introductions it must answer (see
 * {@link ClusterFormationActor}).
 *
 * <p>A broker without a cluster introduces itself to all others, again and again. A broker with a cluster introduces
 * itself to another one until it has received an introduction from there. Only brokers with a cluster answer. So two
 * brokers that join their cluster at different moments learn about each other, and there are no answers to answers.
 */
final class PeerHandshakes {
    private final Set<String> introduced = new HashSet<>();
    private boolean hasCluster;

    /** @param hasCluster whether this broker already belongs to a cluster */
    PeerHandshakes(boolean hasCluster) {
        this.hasCluster = hasCluster;
    }

    /** Earlier introductions no longer count, because they do not say which brokers belong to this cluster. */
    void markFormed() {
        hasCluster = true;
        introduced.clear();
    }

    /** Whether this broker must introduce itself to {@code node} and ask for an answer. */
    boolean needsReplyFrom(String node) {
        return !hasCluster || !introduced.contains(node);
    }

    /**
     * Records an introduction.
     *
     * @param wantsReply whether {@code node} wants an answer
     * @return whether it gets one
     */
    boolean onIntroduction(String node, boolean wantsReply) {
        introduced.add(node);
        return hasCluster && wantsReply;
    }

    /** Forgets all other brokers. They introduce themselves again when they come back. */
    void retainOnly(Collection<String> nodes) {
        introduced.retainAll(nodes);
    }
}
