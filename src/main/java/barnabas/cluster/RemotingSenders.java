package barnabas.cluster;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.InternalClusterAction;
import akka.cluster.Member;
import akka.remote.ContainerFormats.SelectionEnvelope;
import akka.serialization.SerializationExtension;
import barnabas.model.BrokerId;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds out which broker the sender of a message of Akka's remoting claims to be. Akka knows only addresses, and a
 * broker's id is one of its roles. So the claim is in the roles of the member that sends, and before it is a member, in
 * the message with which it joins a cluster or lets this broker join its own. Thread-safe.
 *
 * <pre>
 * version (1) | flags (1) | tables (2) | uid of the sender (8) | serializer (4) | 3 tags (4 each)
 *     | metadata, if flagged (4 + n) | a text (2 + n) for each tag that is not compressed | message
 * </pre>
 *
 * The tags are those of sender, recipient and manifest. All numbers are little-endian.
 */
final class RemotingSenders {
    static final int ENVELOPE_HEAD = 28;

    private static final int FLAGS_AT = 1;
    private static final int UID_AT = 4;
    private static final int SERIALIZER_AT = 12;
    private static final int TAGS_AT = 16;
    private static final int HAS_METADATA = 1;
    private static final int COMPRESSED = 0xFF000000;

    private static final int CLUSTER_SERIALIZER = 5;
    private static final int SELECTION_SERIALIZER = 6;
    private static final Set<String> JOIN_AND_WELCOME =
            Set.of("J", "W", InternalClusterAction.Join.class.getName(), InternalClusterAction.Welcome.class.getName());

    private final ActorSystem system;
    private final Cluster cluster;

    RemotingSenders(ActorSystem system) {
        this.system = system;
        this.cluster = Cluster.get(system);
    }

    /** Empty if the sender is no member and the message names no broker. */
    List<BrokerId> claimedBy(ByteBuffer envelope) throws ProtocolException {
        Set<String> roles = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            if (member.uniqueAddress().longUid() == envelope.getLong(UID_AT)) {
                roles.addAll(member.getRoles());
            }
        }
        try {
            roles.addAll(announcedRoles(envelope));
        } catch (IOException | RuntimeException unreadable) {
            throw new ProtocolException("a message cannot be read: " + unreadable);
        }
        return BrokerRoles.brokers(roles);
    }

    private Collection<String> announcedRoles(ByteBuffer envelope) throws IOException {
        int serializer = envelope.getInt(SERIALIZER_AT);
        if (serializer != CLUSTER_SERIALIZER && serializer != SELECTION_SERIALIZER) {
            return List.of();
        }
        String manifest = skipToMessage(envelope);
        if (serializer == CLUSTER_SERIALIZER) {
            return JOIN_AND_WELCOME.contains(manifest)
                    ? roles(manifest, readBytes(envelope, envelope.remaining()))
                    : List.of();
        }
        SelectionEnvelope selection = SelectionEnvelope.parseFrom(envelope);
        String enclosed = selection.getMessageManifest().toStringUtf8();
        return selection.getSerializerId() == CLUSTER_SERIALIZER && JOIN_AND_WELCOME.contains(enclosed)
                ? roles(enclosed, selection.getEnclosedMessage().toByteArray())
                : List.of();
    }

    /** Returns the manifest; empty if it is compressed. Brokers advertise no tables, so Akka drops such a message. */
    private static String skipToMessage(ByteBuffer envelope) {
        envelope.position(ENVELOPE_HEAD);
        if ((envelope.get(FLAGS_AT) & HAS_METADATA) != 0) {
            int metadata = envelope.getInt();
            envelope.position(envelope.position() + metadata);
        }
        String text = "";
        for (int tagAt = TAGS_AT; tagAt < ENVELOPE_HEAD; tagAt += Integer.BYTES) {
            boolean compressed = (envelope.getInt(tagAt) & COMPRESSED) != 0;
            text = compressed ? "" : new String(readBytes(envelope, envelope.getShort()), StandardCharsets.US_ASCII);
        }
        return text;
    }

    private static byte[] readBytes(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }

    private Collection<String> roles(String manifest, byte[] bytes) {
        Object message = SerializationExtension.get(system)
                .deserialize(bytes, CLUSTER_SERIALIZER, manifest)
                .get();
        return message instanceof InternalClusterAction.Welcome welcome
                ? welcome.gossip().member(welcome.from()).getRoles()
                : CollectionConverters.asJava(((InternalClusterAction.Join) message).roles());
    }
}
