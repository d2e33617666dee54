package barnabas.coordinator.transaction;

import barnabas.coordinator.VersionedValues;
import barnabas.model.TopicPartition;
import barnabas.records.LogRecord;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.transaction.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue.PartitionsSchema;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of {@code __transaction_state} in Kafka's format, so that Kafka's tools can read them.
 *
 * <pre>
 * key:   type 2 | transactional id
 * value: version 2 | state of the transactional id     (none: a tombstone)
 * </pre>
 */
final class TransactionRecordCodec {
    private static final short VERSION = 1;

    private TransactionRecordCodec() {}

    static LogRecord encode(TransactionRecord record, long timestamp) {
        ByteBuffer key = MessageUtil.toCoordinatorTypePrefixedByteBuffer(
                new TransactionLogKey().setTransactionalId(record.transactionalId()));
        TransactionState state = record.state();
        return LogRecord.of(
                timestamp, key, state == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VERSION, value(state)));
    }

    private static TransactionLogValue value(TransactionState state) {
        return new TransactionLogValue()
                .setProducerId(state.producerId())
                .setPreviousProducerId(state.previousProducerId())
                .setNextProducerId(state.nextProducerId())
                .setProducerEpoch(state.producerEpoch())
                .setNextProducerEpoch(state.nextProducerEpoch())
                .setTransactionTimeoutMs(state.timeoutMs())
                .setTransactionStatus(state.status().id())
                // As in Kafka, an id without a transaction has no list.
                .setTransactionPartitions(
                        state.status() == TransactionState.Status.EMPTY ? null : partitions(state.partitions()))
                .setTransactionLastUpdateTimestampMs(state.lastUpdateMs())
                .setTransactionStartTimestampMs(state.startMs())
                .setClientTransactionVersion(state.clientVersion());
    }

    private static List<PartitionsSchema> partitions(Set<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                .add(partition.partition()));
        return byTopic.entrySet().stream()
                .map(topic -> new PartitionsSchema().setTopic(topic.getKey()).setPartitionIds(topic.getValue()))
                .toList();
    }

    /**
     * Null if this version does not know the type of the record. Throws {@link IllegalStateException} if the record
     * cannot be read.
     */
    static @Nullable TransactionRecord decode(LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null || key.remaining() < Short.BYTES) {
            throw new IllegalStateException("record offset=" + record.offset() + " of __transaction_state has no key");
        }
        ByteBuffer rest = key.duplicate();
        if (rest.getShort() != CoordinatorRecordType.TRANSACTION_LOG.id()) {
            return null;
        }
        try {
            String id = new TransactionLogKey(new ByteBufferAccessor(rest), (short) 0).transactionalId();
            ByteBuffer value = record.value();
            return new TransactionRecord(
                    id, value == null ? null : state(VersionedValues.read(new TransactionLogValue(), value)));
        } catch (RuntimeException broken) {
            // The generated readers throw RuntimeException itself.
            throw new IllegalStateException("record offset=" + record.offset() + " is unreadable", broken);
        }
    }

    private static TransactionState state(TransactionLogValue value) {
        Set<TopicPartition> partitions = new HashSet<>();
        List<PartitionsSchema> stored = value.transactionPartitions();
        if (stored != null) {
            stored.forEach(topic -> topic.partitionIds()
                    .forEach(partition -> partitions.add(new TopicPartition(topic.topic(), partition))));
        }
        return new TransactionState(
                value.producerId(),
                value.previousProducerId(),
                value.nextProducerId(),
                value.producerEpoch(),
                value.nextProducerEpoch(),
                value.transactionTimeoutMs(),
                TransactionState.Status.of(value.transactionStatus()),
                partitions,
                value.transactionLastUpdateTimestampMs(),
                value.transactionStartTimestampMs(),
                value.clientTransactionVersion());
    }
}
