package barnabas.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicPartition;
import barnabas.records.LogRecord;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionState;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.junit.jupiter.api.Test;

class TransactionRecordCodecTest {
    private static final TransactionState KEPT = new TransactionState(
            1000,
            1003,
            1004,
            (short) 32766,
            (short) 7,
            TransactionState.NO_TIMEOUT,
            TransactionState.Status.ONGOING,
            Set.of(new TopicPartition("orders", 1)),
            2000,
            1500,
            (short) 2);

    /** Rule X46. */
    @Test
    void aKeptTransactionHasBothIdentitiesInKafkasRecord() {
        TransactionRecord record = new TransactionRecord("payments", KEPT);
        LogRecord encoded = TransactionRecordCodec.encode(record, 2000);
        assertThat(TransactionRecordCodec.decode(encoded)).isEqualTo(record);

        ByteBuffer value = encoded.value().duplicate();
        TransactionLogValue read = new TransactionLogValue(new ByteBufferAccessor(value), value.getShort());
        assertThat(read.producerId()).isEqualTo(1000);
        assertThat(read.producerEpoch()).isEqualTo((short) 32766);
        assertThat(read.nextProducerId()).isEqualTo(1004);
        assertThat(read.nextProducerEpoch()).isEqualTo((short) 7);
        assertThat(read.transactionTimeoutMs()).isEqualTo(Integer.MAX_VALUE);
        assertThat(read.transactionStatus()).isEqualTo((byte) 1);
    }
}
