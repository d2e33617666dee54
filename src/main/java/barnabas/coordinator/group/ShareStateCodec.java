package barnabas.coordinator.group;

import barnabas.group.GroupRecord;
import barnabas.group.PartitionCountRecord;
import barnabas.group.ShareStateRecord;
import barnabas.group.ShareStateRecord.Base;
import barnabas.group.ShareStateRecord.Head;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of share partitions (rule Q6). Kafka does not have them, and its tools skip them.
 *
 * <pre>
 * key:  type 2 | length 2 | group in UTF-8 | topic id 16 | partition 4
 * base: version 2 | ranges
 * head: version 2 | token 8 | sequence 8 | start offset 8 | cursor 8 | unfinished 8 | ranges
 * </pre>
 *
 * <p>The key of a topic's partition count (rule Q41) ends with the topic id. Its value is {@code version 2 | count 4}.
 */
final class ShareStateCodec {
    private static final short BASE = 1000;
    private static final short HEAD = 1001;
    private static final short PARTITION_COUNT = 1002;
    private static final short VERSION = 0;
    private static final int KEY_BYTES = 2 * Short.BYTES + 2 * Long.BYTES + Integer.BYTES;
    private static final int HEAD_BYTES = 5 * Long.BYTES;

    private ShareStateCodec() {}

    static ByteBuffer key(ShareStateRecord record) {
        return keyPrefix(
                        record instanceof Base ? BASE : HEAD,
                        record.group(),
                        record.partition().topicId())
                .putInt(record.partition().partition())
                .flip();
    }

    static ByteBuffer key(PartitionCountRecord record) {
        return keyPrefix(PARTITION_COUNT, record.group(), record.topicId()).flip();
    }

    private static ByteBuffer keyPrefix(short type, String group, Uuid topic) {
        byte[] name = group.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(KEY_BYTES + name.length)
                .putShort(type)
                .putShort((short) name.length)
                .put(name)
                .putLong(topic.getMostSignificantBits())
                .putLong(topic.getLeastSignificantBits());
    }

    static @Nullable ByteBuffer value(PartitionCountRecord record) {
        Integer partitions = record.partitions();
        return partitions == null
                ? null
                : value(Integer.BYTES).putInt(partitions).flip();
    }

    static @Nullable ByteBuffer value(ShareStateRecord record) {
        if (record instanceof Base base && base.ranges() != null) {
            return value(base.ranges().remaining())
                    .put(base.ranges().duplicate())
                    .flip();
        }
        ShareState state = record instanceof Head head ? head.state() : null;
        return state == null
                ? null
                : value(HEAD_BYTES + state.head().remaining())
                        .putLong(state.token())
                        .putLong(state.sequence())
                        .putLong(state.startOffset())
                        .putLong(state.cursor())
                        .putLong(state.unfinished())
                        .put(state.head().duplicate())
                        .flip();
    }

    private static ByteBuffer value(int bytes) {
        return ByteBuffer.allocate(Short.BYTES + bytes).putShort(VERSION);
    }

    static boolean decodes(short type) {
        return type == BASE || type == HEAD || type == PARTITION_COUNT;
    }

    /** The position of {@code key} must be behind the type. The result keeps neither buffer in memory. */
    static GroupRecord decode(short type, ByteBuffer key, @Nullable ByteBuffer value) {
        byte[] name = new byte[key.getShort()];
        key.get(name);
        String group = new String(name, StandardCharsets.UTF_8);
        Uuid topic = new Uuid(key.getLong(), key.getLong());
        ByteBuffer fields = value == null ? null : behindVersion(value);
        if (type == PARTITION_COUNT) {
            return new PartitionCountRecord(group, topic, fields == null ? null : fields.getInt());
        }
        TopicIdPartition partition = new TopicIdPartition(topic, key.getInt());
        return type == BASE
                ? new Base(group, partition, fields == null ? null : rest(fields))
                : new Head(group, partition, fields == null ? null : head(fields));
    }

    private static ByteBuffer behindVersion(ByteBuffer value) {
        ByteBuffer fields = value.duplicate();
        short version = fields.getShort();
        if (version != VERSION) {
            throw new IllegalStateException("version=" + version + " of a share partition is not known");
        }
        return fields;
    }

    private static ShareState head(ByteBuffer from) {
        return new ShareState(
                from.getLong(), from.getLong(), from.getLong(), from.getLong(), from.getLong(), rest(from), null);
    }

    private static ByteBuffer rest(ByteBuffer from) {
        return ByteBuffer.wrap(Utils.toArray(from));
    }
}
