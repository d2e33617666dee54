package barnabas.replication;

import barnabas.consensus.Membership;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the messages of replicas, see {@link Message}:
 *
 * <pre>
 * message   int8 kind · replica from · replica to · int32 term · other fields in the order of the record
 * replica   int32 broker · uuid directory
 * position  int32 epoch · int64 end offset
 * members   int16 count · count × replica
 * starts    int64 local start · int64 log start, only if the kind has the bit 64
 * flag      int8, 0 or 1
 * </pre>
 *
 * <p>The batches of an append and the producers of a reset are not included. Their bytes follow in frames of their own.
 */
final class MessageCodec {
    private static final byte VOTE_REQUEST = 1;
    private static final byte VOTE_REPLY = 2;
    private static final byte APPEND = 3;
    private static final byte APPEND_REPLY = 4;
    private static final byte RESET = 5;
    private static final byte TAKE_OVER = 6;
    private static final byte NEWER_EPOCH = 7;

    /** Is added to the kind of a message that ends with an explicit log start (rule U5). */
    private static final int WITH_LOG_START = 64;

    private static final int REPLICA_BYTES = 20;
    /** Limit for all fields that are not a membership. */
    private static final int FIELDS_BYTES = 120;

    private MessageCodec() {}

    static int bytesAtMost(Message message) {
        return message instanceof Message.Reset reset
                ? FIELDS_BYTES + reset.membership().size() * REPLICA_BYTES
                : FIELDS_BYTES;
    }

    static void put(Message message, ByteBuffer out) {
        int kindAt = out.position();
        switch (message) {
            case Message.Append append -> {
                begin(APPEND, message, out);
                put(append.previous(), out);
                out.putLong(append.commit()).putLong(append.leaderEnd());
                put(append.starts(), kindAt, out);
            }
            case Message.AppendReply reply -> {
                begin(APPEND_REPLY, message, out);
                out.putLong(reply.requestedOffset());
                put(reply.matched(), out);
                out.putLong(reply.acked());
                put(reply.hint(), out);
                put(reply.sound(), out);
                out.putLong(reply.highWatermark());
                put(reply.starts(), kindAt, out);
            }
            case Message.VoteRequest request -> {
                begin(VOTE_REQUEST, message, out);
                put(request.preVote(), out);
                put(request.position(), out);
                out.putInt(request.handedOverBy());
            }
            case Message.VoteReply reply -> {
                begin(VOTE_REPLY, message, out);
                out.putInt(reply.requestedTerm());
                put(reply.preVote(), out);
                put(reply.granted(), out);
                put(reply.sound(), out);
                put(reply.starts(), kindAt, out);
            }
            case Message.Reset reset -> {
                begin(RESET, message, out);
                put(reset.start(), out);
                put(reset.membership(), out);
                out.putLong(reset.tombstonesBelow());
                putLogStart(reset.explicitLogStart(), kindAt, out);
            }
            case Message.TakeOver takeOver -> {
                begin(TAKE_OVER, message, out);
                out.putLong(takeOver.commit());
            }
            case Message.NewerEpoch _ -> begin(NEWER_EPOCH, message, out);
        }
    }

    private static void begin(byte kind, Message message, ByteBuffer out) {
        out.put(kind);
        put(message.from(), out);
        put(message.to(), out);
        out.putInt(message.term());
    }

    /**
     * Throws {@link IllegalArgumentException} for impossible values, and {@link java.nio.BufferUnderflowException} if
     * bytes are missing.
     */
    static Message get(ByteBuffer in) {
        byte kind = in.get();
        boolean hasLogStart = (kind & WITH_LOG_START) != 0;
        ReplicaId from = replica(in);
        ReplicaId to = replica(in);
        int term = in.getInt();
        return switch (kind & ~WITH_LOG_START) {
            case VOTE_REQUEST -> new Message.VoteRequest(from, to, term, flag(in), position(in), in.getInt());
            case VOTE_REPLY ->
                new Message.VoteReply(
                        from, to, term, in.getInt(), flag(in), flag(in), flag(in), starts(hasLogStart, in));
            case APPEND ->
                new Message.Append(
                        from, to, term, position(in), List.of(), in.getLong(), in.getLong(), starts(hasLogStart, in));
            case APPEND_REPLY ->
                new Message.AppendReply(
                        from,
                        to,
                        term,
                        in.getLong(),
                        flag(in),
                        in.getLong(),
                        position(in),
                        flag(in),
                        in.getLong(),
                        starts(hasLogStart, in));
            case RESET ->
                new Message.Reset(
                        from, to, term, position(in), membership(in), in.getLong(), logStart(hasLogStart, in));
            case TAKE_OVER -> new Message.TakeOver(from, to, term, in.getLong());
            case NEWER_EPOCH -> new Message.NewerEpoch(from, to, term);
            default -> throw new IllegalArgumentException("message kind=" + kind + " is not known");
        };
    }

    private static void put(Starts starts, int kindAt, ByteBuffer out) {
        out.putLong(starts.localStart());
        putLogStart(starts.explicitLogStart(), kindAt, out);
    }

    private static void putLogStart(long explicitLogStart, int kindAt, ByteBuffer out) {
        if (explicitLogStart != Starts.SAME) {
            out.put(kindAt, (byte) (out.get(kindAt) | WITH_LOG_START)).putLong(explicitLogStart);
        }
    }

    private static Starts starts(boolean hasLogStart, ByteBuffer in) {
        return new Starts(in.getLong(), logStart(hasLogStart, in));
    }

    private static long logStart(boolean isThere, ByteBuffer in) {
        return isThere ? in.getLong() : Starts.SAME;
    }

    private static void put(ReplicaId replica, ByteBuffer out) {
        out.putInt(replica.broker().value());
        FrameCodec.put(replica.directory(), out);
    }

    private static ReplicaId replica(ByteBuffer in) {
        return new ReplicaId(new BrokerId(in.getInt()), FrameCodec.uuid(in));
    }

    private static void put(Position position, ByteBuffer out) {
        out.putInt(position.epoch()).putLong(position.endOffset());
    }

    private static Position position(ByteBuffer in) {
        return new Position(in.getInt(), in.getLong());
    }

    private static void put(Membership membership, ByteBuffer out) {
        out.putShort((short) membership.size());
        membership.voters().forEach(voter -> put(voter, out));
    }

    private static Membership membership(ByteBuffer in) {
        int count = FrameCodec.checkCount(in.getShort(), REPLICA_BYTES, in);
        List<ReplicaId> voters = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            voters.add(replica(in));
        }
        return new Membership(voters);
    }

    private static void put(boolean flag, ByteBuffer out) {
        out.put((byte) (flag ? 1 : 0));
    }

    private static boolean flag(ByteBuffer in) {
        byte flag = in.get();
        if (flag != 0 && flag != 1) {
            throw new IllegalArgumentException("flag=" + flag);
        }
        return flag == 1;
    }
}
