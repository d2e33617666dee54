package barnabas.group;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a member of a consumer group has sent about itself (KIP-848).
 *
 * @param topics the topics that it subscribes to by name
 * @param regex a regular expression for the names of further topics, or null
 * @param rebalanceTimeoutMs how long the member may take to revoke partitions
 * @param assignor the server-side assignor that the member prefers, null for any
 * @param classic null if the member uses the consumer protocol
 */
public record ConsumerMember(
        String id,
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        Set<String> topics,
        @Nullable String regex,
        int rebalanceTimeoutMs,
        @Nullable String assignor,
        @Nullable ClassicPart classic) {
    public ConsumerMember {
        topics = Set.copyOf(topics);
    }

    /**
     * The fields that only a member with the classic protocol has. A consumer group has such members while its clients
     * are replaced one by one.
     */
    public record ClassicPart(int sessionTimeoutMs, List<Protocol> protocols) {
        public ClassicPart {
            protocols = List.copyOf(protocols);
        }
    }

    /**
     * A protocol that a classic member supports, and its metadata for this protocol. The preferred protocol comes
     * first.
     */
    public record Protocol(String name, ByteBuffer metadata) {}

    /** A member of which only the id is known. */
    static ConsumerMember withIdOnly(String id) {
        return new ConsumerMember(id, null, null, "", "", Set.of(), null, 0, null, null);
    }

    /** A static member that has restarted under another id. */
    ConsumerMember renamed(String newId) {
        return new ConsumerMember(
                newId, instanceId, rackId, clientId, clientHost, topics, regex, rebalanceTimeoutMs, assignor, classic);
    }

    /** Whether both subscribe to the same topics. */
    boolean subscribesLike(ConsumerMember other) {
        return topics.equals(other.topics) && Objects.equals(regex, other.regex);
    }
}
