package barnabas.broker.queue;

import static barnabas.broker.LinkFields.error;
import static barnabas.broker.LinkFields.putText;
import static barnabas.broker.LinkFields.text;
import static barnabas.broker.LinkFields.utf8;

import barnabas.model.FeatureLevel;
import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.ShareWait;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes what brokers ask each other about queues. {@link barnabas.broker.LinkFields} defines texts and
 * errors. Numbers are big-endian:
 *
 * <pre>
 * open request       text group · partition · int64 initial offset
 * open result        error · state, unless there is an error
 * save request       text group · partition · state
 * save, drop result  error
 * drop request       text group · int32 count · so many partitions
 * status request     text group · int32 count · so many of: partition · int64 start offset
 * status result      int32 count · so many of: partition · status · from feature level 4 on, so many of:
 *                    partition · int8 count · so many waits
 * wait               int8 cause · int64 each: records, offset, time
 * group deleted      text group; the result is an error
 * redeliver request  text group · partition · int32 count · so many int64 offsets
 * failed request     text group · partition · int32 most records · int8 discards, 0 or 1; from level 6 on
 * result of both     error · int32 sent · int32 gone
 * state              int64 each: token, sequence, start offset, cursor, unfinished · bytes head · bytes base
 * status             int64 each: earliest offset, latest offset, oldest due · text each, empty for none: full, dead
 *                    letters blocked · int8 open, 0 or 1 · if open, int64 each: start offset, cursor, available,
 *                    locked, waiting, delayed, dead
 * partition          topic id, 16 bytes · int32 number
 * bytes              int32 length, -1 for none · the bytes
 * </pre>
 *
 * <p>Later versions may add fields at the end, which this one ignores. Missing bytes cause an exception.
 */
final class ShareRequestCodec {
    record Open(String group, TopicIdPartition partition, long initialOffset) {}

    record Save(String group, TopicIdPartition partition, ShareState state) {}

    record Drop(String group, Set<TopicIdPartition> partitions) {}

    record Status(String group, Map<TopicIdPartition, Long> startOffsets) {}

    record Redeliver(String group, TopicIdPartition partition, RedeliveryRequest request) {}

    // With so many partitions or offsets, a request and its response fit into their frames, whatever the group's name.
    static final int DROPS_MAX = 4000;
    static final int STATUSES_MAX = 90;
    static final int OFFSETS_MAX = 10_000;

    /** The rest of a longer text is cut off. */
    private static final int PROBLEM_BYTES_MAX = 500;

    private static final int PARTITION_BYTES = 20;
    private static final int STATUS_BYTES = 85;
    private static final int WAIT_BYTES = 25;
    private static final List<ShareWait.Cause> CAUSES = List.of(ShareWait.Cause.values());

    private ShareRequestCodec() {}

    static ByteBuffer encode(Open open) {
        ByteBuffer out = request(open.group(), PARTITION_BYTES + Long.BYTES);
        return put(open.partition(), out).putLong(open.initialOffset()).flip();
    }

    static Open decodeOpen(ByteBuffer in) {
        return new Open(text(in), partition(in), in.getLong());
    }

    static ByteBuffer encode(OpenedShare opened) {
        ShareState state = opened.state();
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES + (state == null ? 0 : size(state)))
                .putShort(opened.error().code());
        return (state == null ? out : put(state, out)).flip();
    }

    static OpenedShare decodeOpened(ByteBuffer in) {
        Errors error = error(in);
        return new OpenedShare(error, error == Errors.NONE ? state(in) : null);
    }

    static ByteBuffer encode(Save save) {
        ByteBuffer out = request(save.group(), PARTITION_BYTES + size(save.state()));
        return put(save.state(), put(save.partition(), out)).flip();
    }

    static Save decodeSave(ByteBuffer in) {
        return new Save(text(in), partition(in), state(in));
    }

    static ByteBuffer encode(Drop drop) {
        int count = drop.partitions().size();
        ByteBuffer out =
                request(drop.group(), Integer.BYTES + count * PARTITION_BYTES).putInt(count);
        drop.partitions().forEach(partition -> put(partition, out));
        return out.flip();
    }

    static Drop decodeDrop(ByteBuffer in) {
        String group = text(in);
        Set<TopicIdPartition> partitions = new HashSet<>();
        for (int left = in.getInt(); left > 0; left--) {
            partitions.add(partition(in));
        }
        return new Drop(group, partitions);
    }

    static ByteBuffer encodeGroupDeleted(String group) {
        return request(group, 0).flip();
    }

    static ByteBuffer encode(Status status) {
        int count = status.startOffsets().size();
        ByteBuffer out = request(status.group(), Integer.BYTES + count * (PARTITION_BYTES + Long.BYTES))
                .putInt(count);
        status.startOffsets().forEach((partition, offset) -> put(partition, out).putLong(offset));
        return out.flip();
    }

    static Status decodeStatus(ByteBuffer in) {
        String group = text(in);
        Map<TopicIdPartition, Long> startOffsets = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            startOffsets.put(partition(in), in.getLong());
        }
        return new Status(group, startOffsets);
    }

    static ByteBuffer encode(Map<TopicIdPartition, ShareStatus> statuses, int featureLevel) {
        int bytes = statuses.values().stream()
                .mapToInt(status -> PARTITION_BYTES
                        + STATUS_BYTES
                        + PARTITION_BYTES
                        + 1
                        + status.waits().size() * WAIT_BYTES
                        + problem(status.full()).length
                        + problem(status.deadLettersBlocked()).length)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + bytes).putInt(statuses.size());
        statuses.forEach((partition, status) -> put(status, put(partition, out)));
        if (featureLevel >= FeatureLevel.SHARE_WAITS) {
            statuses.forEach((partition, status) -> putWaits(partition, status.waits(), out));
        }
        return out.flip();
    }

    static Map<TopicIdPartition, ShareStatus> decodeStatuses(ByteBuffer in) {
        Map<TopicIdPartition, ShareStatus> statuses = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            statuses.put(partition(in), shareStatus(in));
        }
        for (int left = statuses.size(); left > 0 && in.hasRemaining(); left--) {
            TopicIdPartition partition = partition(in);
            statuses.put(
                    partition, Objects.requireNonNull(statuses.get(partition)).withWaits(waits(in)));
        }
        return statuses;
    }

    private static void putWaits(TopicIdPartition partition, List<ShareWait> waits, ByteBuffer out) {
        put(partition, out).put((byte) waits.size());
        waits.forEach(wait -> out.put((byte) CAUSES.indexOf(wait.cause()))
                .putLong(wait.records())
                .putLong(wait.offset())
                .putLong(wait.timeMs()));
    }

    private static List<ShareWait> waits(ByteBuffer in) {
        List<ShareWait> waits = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            waits.add(new ShareWait(CAUSES.get(in.get()), in.getLong(), in.getLong(), in.getLong()));
        }
        return waits;
    }

    static ByteBuffer encode(Redeliver back) {
        return switch (back.request()) {
            case RedeliveryRequest.Offsets(List<Long> offsets) -> {
                ByteBuffer out = request(back.group(), PARTITION_BYTES + Integer.BYTES + offsets.size() * Long.BYTES);
                put(back.partition(), out).putInt(offsets.size());
                offsets.forEach(out::putLong);
                yield out.flip();
            }
            case RedeliveryRequest.Failed(int max, boolean discards) ->
                put(back.partition(), request(back.group(), PARTITION_BYTES + Integer.BYTES + 1))
                        .putInt(max)
                        .put((byte) (discards ? 1 : 0))
                        .flip();
        };
    }

    static Redeliver decodeFailed(ByteBuffer in) {
        return new Redeliver(text(in), partition(in), new RedeliveryRequest.Failed(in.getInt(), in.get() != 0));
    }

    static Redeliver decodeRedeliver(ByteBuffer in) {
        String group = text(in);
        TopicIdPartition partition = partition(in);
        List<Long> offsets = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            offsets.add(in.getLong());
        }
        return new Redeliver(group, partition, new RedeliveryRequest.Offsets(offsets));
    }

    static ByteBuffer encode(Redelivered result) {
        return ByteBuffer.allocate(10)
                .putShort(result.error().code())
                .putInt(result.sent())
                .putInt(result.gone())
                .flip();
    }

    static Redelivered decodeRedelivered(ByteBuffer in) {
        return new Redelivered(error(in), in.getInt(), in.getInt());
    }

    /** A buffer that has the group, and room for so many further bytes. */
    private static ByteBuffer request(String group, int bytes) {
        byte[] name = utf8(group);
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES + name.length + bytes);
        putText(name, out);
        return out;
    }

    private static ByteBuffer put(TopicIdPartition partition, ByteBuffer out) {
        return out.putLong(partition.topicId().getMostSignificantBits())
                .putLong(partition.topicId().getLeastSignificantBits())
                .putInt(partition.partition());
    }

    private static TopicIdPartition partition(ByteBuffer in) {
        return new TopicIdPartition(new Uuid(in.getLong(), in.getLong()), in.getInt());
    }

    private static int size(ShareState state) {
        ByteBuffer base = state.base();
        return 5 * Long.BYTES + 2 * Integer.BYTES + state.head().remaining() + (base == null ? 0 : base.remaining());
    }

    private static ByteBuffer put(ShareState state, ByteBuffer out) {
        out.putLong(state.token())
                .putLong(state.sequence())
                .putLong(state.startOffset())
                .putLong(state.cursor())
                .putLong(state.unfinished());
        return putBytes(state.base(), putBytes(state.head(), out));
    }

    private static ShareState state(ByteBuffer in) {
        return new ShareState(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                Objects.requireNonNull(bytes(in), "head"),
                bytes(in));
    }

    private static ByteBuffer putBytes(@Nullable ByteBuffer bytes, ByteBuffer out) {
        return bytes == null ? out.putInt(-1) : out.putInt(bytes.remaining()).put(bytes.duplicate());
    }

    /** A copy, because the coordinator keeps a base for longer than the head that came with it. */
    private static @Nullable ByteBuffer bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return ByteBuffer.allocate(length).put(field).flip();
    }

    private static byte[] problem(@Nullable String cause) {
        byte[] text = Objects.requireNonNullElse(cause, "").getBytes(StandardCharsets.UTF_8);
        return text.length > PROBLEM_BYTES_MAX ? Arrays.copyOf(text, PROBLEM_BYTES_MAX) : text;
    }

    private static void put(ShareStatus status, ByteBuffer out) {
        out.putLong(status.earliestOffset()).putLong(status.latestOffset()).putLong(status.oldestDueMs());
        putText(problem(status.full()), out);
        putText(problem(status.deadLettersBlocked()), out);
        ShareStatus.Records records = status.records();
        out.put((byte) (records == null ? 0 : 1));
        if (records != null) {
            out.putLong(records.startOffset())
                    .putLong(records.cursor())
                    .putLong(records.available())
                    .putLong(records.locked())
                    .putLong(records.waiting())
                    .putLong(records.delayed())
                    .putLong(records.dead());
        }
    }

    private static ShareStatus shareStatus(ByteBuffer in) {
        long earliest = in.getLong();
        long latest = in.getLong();
        long oldestDueMs = in.getLong();
        String full = text(in);
        String blocked = text(in);
        ShareStatus.Records records = in.get() == 0
                ? null
                : new ShareStatus.Records(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong());
        return new ShareStatus(
                earliest,
                latest,
                oldestDueMs,
                records,
                full.isEmpty() ? null : full,
                blocked.isEmpty() ? null : blocked,
                List.of());
    }
}
