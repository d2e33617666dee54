package barnabas.broker.transaction;

import static barnabas.broker.LinkFields.putText;
import static barnabas.broker.LinkFields.text;
import static barnabas.broker.LinkFields.utf8;

import barnabas.model.TopicPartition;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.OpenTransactionsResult;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Encodes and decodes what brokers ask each other about transactions. {@link barnabas.broker.LinkFields} defines texts
 * and errors. Numbers are big-endian:
 *
 * <pre>
 * join request   text transactional id · int64 producer id · int16 producer epoch · partition · int8 adds, 0 or 1
 *                · topic id, 16 bytes
 * join result    int16 error · int64 transaction
 * end request    partition · int64 producer id · int16 producer epoch · int8 flags: 1 commit, 2 raises epoch
 *                · int32 coordinator epoch · int64 transaction · int32 leader epoch
 * end result     int16 error
 * open request   partition · producer ids
 * open result    int32 count · so many int32 partitions of __transaction_state · producer ids
 * producer ids   int32 count · so many int64
 * partition      text topic · int32 number
 * </pre>
 *
 * <p>Later versions may add fields at the end, which this one ignores. Missing bytes cause an exception.
 */
final class TransactionRequestCodec {
    /** What a partition's leader has to end. */
    record End(TopicPartition partition, EndRequest request) {}

    private static final int COMMIT = 1;
    private static final int RAISES_EPOCH = 2;

    private TransactionRequestCodec() {}

    static ByteBuffer encode(JoinRequest request) {
        byte[] id = utf8(request.transactionalId());
        byte[] topic = utf8(request.partition().topic());
        ByteBuffer out = ByteBuffer.allocate(35 + id.length + topic.length);
        putText(id, out);
        out.putLong(request.producerId()).putShort(request.producerEpoch());
        putText(topic, out);
        return out.putInt(request.partition().partition())
                .put((byte) (request.adds() ? 1 : 0))
                .putLong(request.topicId().getMostSignificantBits())
                .putLong(request.topicId().getLeastSignificantBits())
                .flip();
    }

    static JoinRequest joinRequest(ByteBuffer in) {
        String transactionalId = text(in);
        long producerId = in.getLong();
        short producerEpoch = in.getShort();
        TopicPartition partition = partition(in);
        boolean adds = in.get() != 0;
        Uuid topicId = new Uuid(in.getLong(), in.getLong());
        return new JoinRequest(transactionalId, producerId, producerEpoch, partition, topicId, adds);
    }

    static ByteBuffer encode(JoinResult result) {
        return ByteBuffer.allocate(10)
                .putShort(result.error().code())
                .putLong(result.transaction())
                .flip();
    }

    static JoinResult joinResult(ByteBuffer in) {
        return new JoinResult(Errors.forCode(in.getShort()), in.getLong());
    }

    static ByteBuffer encode(End end) {
        EndRequest request = end.request();
        byte[] topic = utf8(end.partition().topic());
        ByteBuffer out = ByteBuffer.allocate(33 + topic.length);
        putText(topic, out);
        int flags = (request.commit() ? COMMIT : 0) | (request.raisesEpoch() ? RAISES_EPOCH : 0);
        return out.putInt(end.partition().partition())
                .putLong(request.producerId())
                .putShort(request.producerEpoch())
                .put((byte) flags)
                .putInt(request.coordinatorEpoch())
                .putLong(request.transaction())
                .putInt(request.leaderEpoch())
                .flip();
    }

    static End end(ByteBuffer in) {
        TopicPartition partition = partition(in);
        long producerId = in.getLong();
        short producerEpoch = in.getShort();
        byte flags = in.get();
        return new End(
                partition,
                new EndRequest(
                        producerId,
                        producerEpoch,
                        (flags & COMMIT) != 0,
                        in.getInt(),
                        (flags & RAISES_EPOCH) != 0,
                        in.getLong(),
                        in.getInt()));
    }

    static ByteBuffer encode(OpenTransactionsRequest request) {
        byte[] topic = utf8(request.partition().topic());
        ByteBuffer out =
                ByteBuffer.allocate(10 + topic.length + request.producerIds().size() * Long.BYTES);
        putText(topic, out);
        out.putInt(request.partition().partition());
        put(request.producerIds(), out);
        return out.flip();
    }

    static OpenTransactionsRequest openRequest(ByteBuffer in) {
        return new OpenTransactionsRequest(partition(in), producerIds(in));
    }

    static ByteBuffer encode(OpenTransactionsResult result) {
        ByteBuffer out = ByteBuffer.allocate(8
                + result.coordinators().size() * Integer.BYTES
                + result.producerIds().size() * Long.BYTES);
        out.putInt(result.coordinators().size());
        result.coordinators().stream().sorted().forEach(out::putInt);
        put(result.producerIds(), out);
        return out.flip();
    }

    static OpenTransactionsResult openResult(ByteBuffer in) {
        Set<Integer> coordinators = new HashSet<>();
        for (int left = in.getInt(); left > 0; left--) {
            coordinators.add(in.getInt());
        }
        return new OpenTransactionsResult(coordinators, producerIds(in));
    }

    private static void put(Set<Long> producerIds, ByteBuffer out) {
        out.putInt(producerIds.size());
        producerIds.stream().sorted().forEach(out::putLong);
    }

    private static Set<Long> producerIds(ByteBuffer in) {
        Set<Long> producerIds = new HashSet<>();
        for (int left = in.getInt(); left > 0; left--) {
            producerIds.add(in.getLong());
        }
        return producerIds;
    }

    private static TopicPartition partition(ByteBuffer in) {
        return new TopicPartition(text(in), in.getInt());
    }
}
