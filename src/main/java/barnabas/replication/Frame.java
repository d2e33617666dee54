package barnabas.replication;

import barnabas.consensus.Message;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A frame on the TCP connection between two brokers. {@link FrameCodec} defines the bytes. */
sealed interface Frame {
    /**
     * Introduces the sender. Both sides send this first (rule F6).
     *
     * @param clusterId empty while the cluster is being formed
     * @param window how many bytes of messages the other side may send before some of them are credited
     */
    record Hello(Optional<String> clusterId, BrokerId broker, UUID directory, long incarnation, long window)
            implements Frame {}

    /**
     * Answers the hello of a process that is no member of the cluster any more, before the connection is closed (rule
     * F9). Needs feature level 3.
     */
    record Fenced(long incarnation) implements Frame {}

    /**
     * A part of the list of all partitions that the sender leads. The session begins when the last part arrives
     * (rule T1).
     */
    record LeaderList(List<InSync> partitions, boolean last) implements Frame {
        private static final int PART_BYTES = 64 << 10;
        private static final int PARTITION_BYTES = 26;
        private static final int BROKER_BYTES = 4;

        public LeaderList {
            partitions = List.copyOf(partitions);
        }

        /** Splits a list into parts of about 64 KiB. There is at least one. */
        static List<LeaderList> parts(Collection<InSync> partitions) {
            List<LeaderList> parts = new ArrayList<>();
            List<InSync> part = new ArrayList<>();
            int bytes = 0;
            for (InSync partition : partitions) {
                if (bytes > PART_BYTES) {
                    parts.add(new LeaderList(part, false));
                    part = new ArrayList<>();
                    bytes = 0;
                }
                part.add(partition);
                bytes += PARTITION_BYTES + BROKER_BYTES * partition.brokers().size();
            }
            parts.add(new LeaderList(part, true));
            return parts;
        }
    }

    /** The sender leads a partition. */
    record Lead(TopicIdPartition partition, int epoch) implements Frame {}

    /** The sender no longer leads a partition, in this epoch and all earlier ones. */
    record Withdraw(TopicIdPartition partition, int epoch) implements Frame {}

    /** The in-sync replicas of a partition that the sender leads (rule C4). */
    record InSync(TopicIdPartition partition, int epoch, Set<BrokerId> brokers) implements Frame {
        public InSync {
            brokers = Set.copyOf(brokers);
        }
    }

    /**
     * The brokers that the sender is not connected to, and for which it asks this receiver. The receiver answers with
     * {@link Relayed} announcements of those that it is connected to. Sent whenever they change.
     */
    record Unreachable(Set<BrokerId> brokers) implements Frame {
        public Unreachable {
            brokers = Set.copyOf(brokers);
        }
    }

    /**
     * Passes on what another broker has announced, to a broker that is not connected to it.
     *
     * @param origin the broker that has announced it
     * @param announcement a {@link LeaderList}, {@link Lead}, {@link Withdraw} or {@link InSync}
     */
    record Relayed(BrokerId origin, Frame announcement) implements Frame {}

    /**
     * The sender passes on no more announcements of a broker. Either the sender has lost the connection to it, or the
     * receiver has one again.
     */
    record RelayEnded(BrokerId origin) implements Frame {}

    /** A ping with the time of the sender's clock, to be echoed at once (rule T2). */
    record Ping(long sentMs) implements Frame {}

    /** The echo of a ping, with the same time. */
    record Echo(long sentMs) implements Frame {}

    /** How many bytes of this session's messages the sender has processed or has room for, in total (rule A8). */
    record Credit(long doneBytes) implements Frame {}

    /**
     * A request to the other broker.
     *
     * @param number identifies the request in this session
     * @param kind says who answers it; from 1 on
     */
    record Request(long number, byte kind, ByteBuffer body) implements Frame {}

    /**
     * The response to a request.
     *
     * @param number the number of the request
     * @param kind the kind of the request, or {@link #REFUSED}
     */
    record Response(long number, byte kind, ByteBuffer body) implements Frame {
        /** There is no response. The body says why, in UTF-8. */
        static final byte REFUSED = 0;
    }

    /**
     * A message from one replica to another.
     *
     * @param message an append does not contain its batches
     * @param recordsBytes the length of the records that follow the message, in frames of their own
     */
    record RaftMessage(TopicIdPartition partition, Message message, int recordsBytes) implements Frame {
        private static final int MESSAGE_BYTES = 256;

        /** How much of the receiver's memory a message takes, as both sides calculate it. */
        static int heldBytes(int recordsBytes) {
            return MESSAGE_BYTES + recordsBytes;
        }
    }
}
