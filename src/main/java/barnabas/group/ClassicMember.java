package barnabas.group;

import barnabas.group.GroupRecord.ClassicMemberStored;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A member of a classic group, with its metadata and its waiting requests. */
final class ClassicMember {
    static final byte[] NOTHING = new byte[0];

    final String id;
    final @Nullable String instanceId;
    String clientId;
    String clientHost;
    int rebalanceTimeoutMs;
    int sessionTimeoutMs;
    /** The protocols that the member supports, in order of preference, with its metadata for each. */
    private Map<String, byte[]> protocols;

    byte[] assignment = NOTHING;
    /** The JoinGroup request that waits for the next generation, or null. */
    @Nullable Caller pendingJoin;
    /** The SyncGroup request that waits for the assignment of this generation, or null. */
    @Nullable Caller pendingSync;
    /** The heartbeat that is held until there is news for the member, or null: see {@link HeldHeartbeats}. */
    @Nullable Caller heldHeartbeat;
    /** When the held heartbeat is answered at the latest. */
    long heldHeartbeatUntilMs;
    /** When the session expires, unless the member sends a request before. */
    long sessionEndsMs;
    /** Whether the member was never in a generation. */
    boolean fresh;

    private ClassicMember(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            Map<String, byte[]> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.clientId = clientId;
        this.clientHost = clientHost;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = protocols;
    }

    static ClassicMember of(String id, Caller caller, JoinGroupRequestData request) {
        ClassicMember member = new ClassicMember(
                id, request.groupInstanceId(), caller.clientId(), caller.clientHost(), 0, 0, Map.of());
        member.update(caller, request);
        return member;
    }

    static ClassicMember of(String protocol, ClassicMemberStored stored) {
        ClassicMember member = new ClassicMember(
                stored.memberId(),
                stored.instanceId(),
                stored.clientId(),
                stored.clientHost(),
                stored.rebalanceTimeoutMs(),
                stored.sessionTimeoutMs(),
                Map.of(protocol, Utils.toArray(stored.subscription())));
        member.assignment = Utils.toArray(stored.assignment());
        return member;
    }

    /** The member has joined again, and may have other metadata. */
    void update(Caller caller, JoinGroupRequestData request) {
        clientId = caller.clientId();
        clientHost = caller.clientHost();
        sessionTimeoutMs = request.sessionTimeoutMs();
        // Version 0 of JoinGroup has no rebalance timeout. The session timeout replaces it.
        rebalanceTimeoutMs = request.rebalanceTimeoutMs() < 0 ? sessionTimeoutMs : request.rebalanceTimeoutMs();
        protocols = protocolsOf(request);
    }

    static Map<String, byte[]> protocolsOf(JoinGroupRequestData request) {
        Map<String, byte[]> protocols = new LinkedHashMap<>();
        for (JoinGroupRequestProtocol protocol : request.protocols()) {
            protocols.put(protocol.name(), protocol.metadata());
        }
        return protocols;
    }

    Map<String, byte[]> protocols() {
        return protocols;
    }

    /** Whether the member's protocols and metadata are the same as before. */
    boolean hasSameProtocols(JoinGroupRequestData request) {
        Map<String, byte[]> requested = protocolsOf(request);
        return requested.keySet().stream()
                        .toList()
                        .equals(protocols.keySet().stream().toList())
                && requested.entrySet().stream()
                        .allMatch(protocol -> Arrays.equals(protocol.getValue(), protocols.get(protocol.getKey())));
    }

    byte[] subscription(@Nullable String protocol) {
        return protocol == null ? NOTHING : protocols.getOrDefault(protocol, NOTHING);
    }

    boolean hasPendingRequest() {
        return pendingJoin != null || pendingSync != null;
    }

    void renewSession(long nowMs) {
        sessionEndsMs = nowMs + sessionTimeoutMs;
    }

    /** The same member under another id, because it is static and has restarted (KIP-345). */
    ClassicMember renamed(String newId) {
        ClassicMember renamed = new ClassicMember(
                newId, instanceId, clientId, clientHost, rebalanceTimeoutMs, sessionTimeoutMs, protocols);
        renamed.assignment = assignment;
        return renamed;
    }

    /** The member's record, with the assignment that the group's leader has made. */
    ClassicMemberStored stored(@Nullable String protocol, byte[] assigned) {
        return new ClassicMemberStored(
                id,
                instanceId,
                clientId,
                clientHost,
                rebalanceTimeoutMs,
                sessionTimeoutMs,
                ByteBuffer.wrap(subscription(protocol)),
                ByteBuffer.wrap(assigned));
    }
}
