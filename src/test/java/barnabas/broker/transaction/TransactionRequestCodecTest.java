package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.broker.LinkFields;
import barnabas.broker.transaction.TransactionRequestCodec.End;
import barnabas.model.TopicPartition;
import barnabas.replication.ReplicationLinks;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.OpenTransactionsResult;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The bytes of these messages are released: brokers of two versions exchange them during an upgrade. */
class TransactionRequestCodecTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);

    private static void requireBytes(
            ByteBuffer encoded, String hex, Function<ByteBuffer, Object> decode, Object message) {
        byte[] bytes = new byte[encoded.remaining()];
        encoded.duplicate().get(bytes);
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(hex.replace(" ", ""));
        assertThat(decode.apply(encoded.duplicate())).isEqualTo(message);
        ByteBuffer newer = ByteBuffer.allocate(encoded.limit() + 5).put(encoded.duplicate());
        assertThat(decode.apply(newer.rewind()))
                .as("with fields that a later version has added")
                .isEqualTo(message);
        for (int length = 0; length < encoded.limit(); length++) {
            ByteBuffer truncated = encoded.duplicate().limit(length);
            assertThatThrownBy(() -> decode.apply(truncated)).isInstanceOf(RuntimeException.class);
        }
    }

    @Test
    void aJoinRequestHasTheseBytes() {
        JoinRequest request = new JoinRequest("pay-ö", 258, (short) 7, ORDERS, new Uuid(3, 4), true);
        requireBytes(
                TransactionRequestCodec.encode(request),
                "0006 7061792dc3b6 0000000000000102 0007 0006 6f7264657273 00000003 01 0000000000000003 0000000000000004",
                TransactionRequestCodec::joinRequest,
                request);
    }

    @Test
    void aJoinResultHasTheseBytes() {
        JoinResult joined = new JoinResult(Errors.NONE, 258);
        requireBytes(
                TransactionRequestCodec.encode(joined),
                "0000 0000000000000102",
                TransactionRequestCodec::joinResult,
                joined);
        JoinResult refused = JoinResult.refused(Errors.INVALID_TXN_STATE);
        requireBytes(
                TransactionRequestCodec.encode(refused),
                "0030 ffffffffffffffff",
                TransactionRequestCodec::joinResult,
                refused);
    }

    @Test
    void anEndRequestHasTheseBytes() {
        End commit = new End(ORDERS, new EndRequest(258, (short) 7, true, 5, false, 259, 9));
        requireBytes(
                TransactionRequestCodec.encode(commit),
                "0006 6f7264657273 00000003 0000000000000102 0007 01 00000005 0000000000000103 00000009",
                TransactionRequestCodec::end,
                commit);
        End abort = new End(ORDERS, new EndRequest(258, (short) 7, false, 5, true, -1, -1));
        requireBytes(
                TransactionRequestCodec.encode(abort),
                "0006 6f7264657273 00000003 0000000000000102 0007 02 00000005 ffffffffffffffff ffffffff",
                TransactionRequestCodec::end,
                abort);
    }

    @Test
    void anEndResultHasTheseBytes() {
        requireBytes(
                LinkFields.encode(Errors.TRANSACTION_COORDINATOR_FENCED),
                "0034",
                LinkFields::error,
                Errors.TRANSACTION_COORDINATOR_FENCED);
    }

    @Test
    void theRequestForOpenTransactionsHasTheseBytes() {
        OpenTransactionsRequest request = new OpenTransactionsRequest(ORDERS, Set.of(259L, 258L));
        requireBytes(
                TransactionRequestCodec.encode(request),
                "0006 6f7264657273 00000003 00000002 0000000000000102 0000000000000103",
                TransactionRequestCodec::openRequest,
                request);
    }

    @Test
    void itsResultHasTheseBytes() {
        OpenTransactionsResult result = new OpenTransactionsResult(Set.of(49, 2), Set.of(258L));
        requireBytes(
                TransactionRequestCodec.encode(result),
                "00000002 00000002 00000031 00000001 0000000000000102",
                TransactionRequestCodec::openResult,
                result);
    }

    @Test
    void asManySuspectsAsABrokerAsksAboutFitIntoOneRequest() {
        Set<Long> producers =
                LongStream.range(0, BlockedPartitions.SUSPECTS_MAX).boxed().collect(Collectors.toSet());
        TopicPartition longest = new TopicPartition("t".repeat(249), 0);
        assertThat(TransactionRequestCodec.encode(new OpenTransactionsRequest(longest, producers))
                        .remaining())
                .isLessThan(ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS);
    }

    @Test
    void theLongestTransactionalIdFits() {
        JoinRequest request = new JoinRequest("i".repeat(Short.MAX_VALUE), 1, (short) 0, ORDERS, new Uuid(3, 4), true);
        assertThat(TransactionRequestCodec.joinRequest(TransactionRequestCodec.encode(request)))
                .isEqualTo(request);
        JoinRequest tooLong = new JoinRequest("i".repeat(70_000), 1, (short) 0, ORDERS, new Uuid(3, 4), true);
        assertThatThrownBy(() -> TransactionRequestCodec.encode(tooLong)).hasMessageContaining("too long: bytes=70000");
    }
}
