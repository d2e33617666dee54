package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * Encodes and decodes the frames of a link. Numbers are big-endian:
 *
 * <pre>
 * frame            int32 length of the body · int8 type · body
 *  1 hello         int32 magic "BARN" · int16 version · text cluster id or "" · int32 broker · uuid directory
 *                  · int64 incarnation · int64 window
 *  2 leader list   int8 last · int32 count · count × in sync
 *  3 lead          partition · int32 epoch
 *  4 withdraw      partition · int32 epoch
 *  5 in sync       partition · int32 epoch · int16 count · count × int32 broker
 *  6 ping          int64 milliseconds
 *  7 echo          int64 milliseconds
 *  8 credit        int64 bytes
 *  9 raft message  partition · int32 length of the records · message, see {@link MessageCodec}
 * 10 records       the next bytes of the records that the last frame 9 announced; frames 6 to 8, 14 and 15 may come in
 *                  between
 * 11 unreachable   int16 count · count × int32 broker
 * 12 relayed       int32 broker · int8 type, 2 to 5 · body of that type
 * 13 relay ended   int32 broker
 * 14 request       int64 number · int8 kind · int32 length · bytes
 * 15 response      int64 number · int8 kind of the request, or 0 for a refusal · int32 length · bytes, or UTF-8 that
 *                  says why
 * 16 fenced        int64 incarnation
 * partition        uuid topic · int32 index
 * text             int16 length · UTF-8
 * </pre>
 *
 * <p>A frame is bad if its version is not known, if its body is too short or too long, or if it has impossible values.
 * Frames 14 and 15 exist since feature level 2.
 */
final class FrameCodec {
    static final int MAGIC = 0x4241524e;
    static final short VERSION = 1;
    static final int HEAD_BYTES = 5;
    static final byte HELLO = 1;
    static final byte RECORDS = 10;

    private static final byte LEADER_LIST = 2;
    private static final byte LEAD = 3;
    private static final byte WITHDRAW = 4;
    private static final byte IN_SYNC = 5;
    private static final byte PING = 6;
    private static final byte ECHO = 7;
    private static final byte CREDIT = 8;
    private static final byte RAFT_MESSAGE = 9;
    private static final byte UNREACHABLE = 11;
    private static final byte RELAYED = 12;
    private static final byte RELAY_ENDED = 13;
    private static final byte REQUEST = 14;
    private static final byte RESPONSE = 15;
    private static final byte FENCED = 16;

    private static final int PARTITION_BYTES = 20;
    private static final int BROKER_BYTES = 4;
    /** What a request or a response has beside its body. */
    private static final int REQUEST_BYTES = 13;

    private FrameCodec() {}

    /** The whole frame, including its head. */
    static ByteBuffer encode(Frame frame) {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + bytesAtMost(frame));
        out.position(HEAD_BYTES);
        byte type = putBody(frame, out);
        putHead(out, 0, out.position() - HEAD_BYTES, type);
        return out.flip();
    }

    static void putHead(ByteBuffer out, int at, int bodyBytes, byte type) {
        out.putInt(at, bodyBytes).put(at + Integer.BYTES, type);
    }

    private static int bytesAtMost(Frame frame) {
        return switch (frame) {
            case Frame.Hello hello -> 64 + 3 * hello.clusterId().orElse("").length();
            case Frame.LeaderList list ->
                5 + list.partitions().stream().mapToInt(FrameCodec::bytes).sum();
            case Frame.InSync inSync -> bytes(inSync);
            case Frame.Unreachable unreachable ->
                2 + BROKER_BYTES * unreachable.brokers().size();
            case Frame.Relayed relayed -> BROKER_BYTES + 1 + bytesAtMost(relayed.announcement());
            case Frame.RaftMessage raft -> PARTITION_BYTES + Integer.BYTES + MessageCodec.bytesAtMost(raft.message());
            case Frame.Request request -> REQUEST_BYTES + request.body().remaining();
            case Frame.Response response -> REQUEST_BYTES + response.body().remaining();
            default -> PARTITION_BYTES + Long.BYTES;
        };
    }

    private static int bytes(Frame.InSync inSync) {
        return PARTITION_BYTES + 6 + inSync.brokers().size() * BROKER_BYTES;
    }

    private static byte putBody(Frame frame, ByteBuffer out) {
        return switch (frame) {
            case Frame.RaftMessage raft -> {
                put(raft.partition(), out);
                out.putInt(raft.recordsBytes());
                MessageCodec.put(raft.message(), out);
                yield RAFT_MESSAGE;
            }
            case Frame.Request request -> {
                put(request.number(), request.kind(), request.body(), out);
                yield REQUEST;
            }
            case Frame.Response response -> {
                put(response.number(), response.kind(), response.body(), out);
                yield RESPONSE;
            }
            case Frame.Ping ping -> {
                out.putLong(ping.sentMs());
                yield PING;
            }
            case Frame.Echo echo -> {
                out.putLong(echo.sentMs());
                yield ECHO;
            }
            case Frame.Credit credit -> {
                out.putLong(credit.doneBytes());
                yield CREDIT;
            }
            case Frame.Lead lead -> {
                put(lead.partition(), out);
                out.putInt(lead.epoch());
                yield LEAD;
            }
            case Frame.Withdraw withdraw -> {
                put(withdraw.partition(), out);
                out.putInt(withdraw.epoch());
                yield WITHDRAW;
            }
            case Frame.InSync inSync -> {
                put(inSync, out);
                yield IN_SYNC;
            }
            case Frame.Unreachable unreachable -> {
                put(unreachable.brokers(), out);
                yield UNREACHABLE;
            }
            case Frame.Relayed relayed -> {
                put(relayed, out);
                yield RELAYED;
            }
            case Frame.RelayEnded ended -> {
                out.putInt(ended.origin().value());
                yield RELAY_ENDED;
            }
            case Frame.LeaderList list -> {
                out.put((byte) (list.last() ? 1 : 0)).putInt(list.partitions().size());
                list.partitions().forEach(partition -> put(partition, out));
                yield LEADER_LIST;
            }
            case Frame.Hello hello -> {
                put(hello, out);
                yield HELLO;
            }
            case Frame.Fenced fenced -> {
                out.putLong(fenced.incarnation());
                yield FENCED;
            }
        };
    }

    private static void put(Frame.Hello hello, ByteBuffer out) {
        byte[] clusterId = hello.clusterId().orElse("").getBytes(StandardCharsets.UTF_8);
        out.putInt(MAGIC).putShort(VERSION).putShort((short) clusterId.length).put(clusterId);
        out.putInt(hello.broker().value());
        put(hello.directory(), out);
        out.putLong(hello.incarnation()).putLong(hello.window());
    }

    private static void put(Frame.InSync inSync, ByteBuffer out) {
        put(inSync.partition(), out);
        out.putInt(inSync.epoch());
        put(inSync.brokers(), out);
    }

    private static void put(Frame.Relayed relayed, ByteBuffer out) {
        out.putInt(relayed.origin().value());
        int typeAt = out.position();
        out.put((byte) 0);
        out.put(typeAt, putBody(relayed.announcement(), out));
    }

    private static void put(long number, byte kind, ByteBuffer body, ByteBuffer out) {
        out.putLong(number).put(kind).putInt(body.remaining()).put(body.duplicate());
    }

    private static void put(Set<BrokerId> brokers, ByteBuffer out) {
        out.putShort((short) brokers.size());
        brokers.forEach(broker -> out.putInt(broker.value()));
    }

    private static void put(TopicIdPartition partition, ByteBuffer out) {
        out.putLong(partition.topicId().getMostSignificantBits());
        out.putLong(partition.topicId().getLeastSignificantBits());
        out.putInt(partition.partition());
    }

    static void put(UUID id, ByteBuffer out) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    static UUID uuid(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    /** Decodes any frame except records, whose bytes have no structure here. */
    static Frame decode(byte type, ByteBuffer body) throws BadFrameException {
        Frame frame;
        try {
            frame = readBody(type, body);
        } catch (BufferUnderflowException e) {
            throw new BadFrameException("frame type=" + type + " ends too early");
        } catch (IllegalArgumentException e) {
            throw new BadFrameException("frame type=" + type + ": " + e.getMessage());
        }
        if (body.hasRemaining()) {
            throw new BadFrameException("frame type=" + type + " has " + body.remaining() + " bytes too many");
        }
        return frame;
    }

    private static Frame readBody(byte type, ByteBuffer in) throws BadFrameException {
        return switch (type) {
            case HELLO -> readHello(in);
            case LEADER_LIST -> readLeaderList(in);
            case LEAD -> new Frame.Lead(readPartition(in), in.getInt());
            case WITHDRAW -> new Frame.Withdraw(readPartition(in), in.getInt());
            case IN_SYNC -> readInSync(in);
            case PING -> new Frame.Ping(in.getLong());
            case ECHO -> new Frame.Echo(in.getLong());
            case CREDIT -> new Frame.Credit(in.getLong());
            case RAFT_MESSAGE -> readRaftMessage(in);
            case UNREACHABLE -> new Frame.Unreachable(readBrokers(in));
            case RELAYED -> readRelayed(in);
            case RELAY_ENDED -> new Frame.RelayEnded(new BrokerId(in.getInt()));
            case REQUEST -> new Frame.Request(in.getLong(), in.get(), bytes(in));
            case RESPONSE -> new Frame.Response(in.getLong(), in.get(), bytes(in));
            case FENCED -> new Frame.Fenced(in.getLong());
            default -> throw new BadFrameException("frame type=" + type + " is not known");
        };
    }

    private static Frame readHello(ByteBuffer in) throws BadFrameException {
        int magic = in.getInt();
        if (magic != MAGIC) {
            throw new BadFrameException("the sender is not a Barnabas broker: magic=0x" + Integer.toHexString(magic));
        }
        short version = in.getShort();
        if (version != VERSION) {
            throw new BadFrameException("protocol version=" + version + " is not supported, supported=" + VERSION);
        }
        byte[] text = new byte[checkCount(in.getShort(), 1, in)];
        in.get(text);
        String clusterId = new String(text, StandardCharsets.UTF_8);
        return new Frame.Hello(
                clusterId.isEmpty() ? Optional.empty() : Optional.of(clusterId),
                new BrokerId(in.getInt()),
                uuid(in),
                in.getLong(),
                in.getLong());
    }

    private static Frame readLeaderList(ByteBuffer in) {
        boolean last = in.get() != 0;
        int count = checkCount(in.getInt(), PARTITION_BYTES, in);
        List<Frame.InSync> partitions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            partitions.add(readInSync(in));
        }
        return new Frame.LeaderList(partitions, last);
    }

    private static Frame.InSync readInSync(ByteBuffer in) {
        TopicIdPartition partition = readPartition(in);
        int epoch = in.getInt();
        return new Frame.InSync(partition, epoch, readBrokers(in));
    }

    private static Set<BrokerId> readBrokers(ByteBuffer in) {
        int count = checkCount(in.getShort(), BROKER_BYTES, in);
        Set<BrokerId> brokers = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            brokers.add(new BrokerId(in.getInt()));
        }
        return brokers;
    }

    private static Frame readRelayed(ByteBuffer in) throws BadFrameException {
        BrokerId origin = new BrokerId(in.getInt());
        byte type = in.get();
        if (type < LEADER_LIST || type > IN_SYNC) {
            throw new BadFrameException("frame type=" + RELAYED + " must not contain type=" + type);
        }
        return new Frame.Relayed(origin, readBody(type, in));
    }

    private static Frame readRaftMessage(ByteBuffer in) {
        TopicIdPartition partition = readPartition(in);
        int recordsBytes = in.getInt();
        return new Frame.RaftMessage(partition, MessageCodec.get(in), recordsBytes);
    }

    /** A copy, because {@code in} may be a small part of what has arrived, and would keep all of it in memory. */
    private static ByteBuffer bytes(ByteBuffer in) {
        byte[] bytes = new byte[checkCount(in.getInt(), 1, in)];
        in.get(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static TopicIdPartition readPartition(ByteBuffer in) {
        return new TopicIdPartition(new Uuid(in.getLong(), in.getLong()), in.getInt());
    }

    /** Checks that this many items of at least this size can follow, so that no memory is reserved for more. */
    static int checkCount(int count, int eachBytes, ByteBuffer in) {
        if (count < 0 || count > in.remaining() / eachBytes) {
            throw new IllegalArgumentException("count=" + count + " is more than the frame can contain");
        }
        return count;
    }
}
