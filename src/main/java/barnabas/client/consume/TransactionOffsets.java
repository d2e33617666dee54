package barnabas.client.consume;

import akka.Done;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.client.transaction.TransactionQuery;
import barnabas.client.transaction.TransactionalProducer;
import barnabas.records.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commits offsets of a group as part of a transaction. The consumer of the records sends these requests, because only
 * its membership proves that it still owns the partitions (KIP-447).
 */
final class TransactionOffsets {
    private final Loop loop;
    private final Coordinator coordinator;
    private final Supplier<GroupOffsets.Identity> identity;

    TransactionOffsets(Loop loop, Coordinator coordinator, Supplier<GroupOffsets.Identity> identity) {
        this.loop = loop;
        this.coordinator = coordinator;
        this.identity = identity;
    }

    /**
     * Commits offsets.
     *
     * @param owned whether the consumer still owns all partitions. Otherwise, their next owner may have processed the
     *     same records
     */
    void commit(
            TransactionalProducer by,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            BooleanSupplier owned,
            Duration timeout,
            Reply<Done> reply) {
        new TransactionQuery<>(loop, coordinator, timeout, "committing offsets=" + offsets, Remedy.RETRY, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                if (!owned.getAsBoolean()) {
                    fail(Remedy.RETRY, "a partition was revoked before the commit", null);
                    return;
                }
                // The epoch of this moment. If the consumer releases a partition before the request is sent, the
                // coordinator refuses it.
                GroupOffsets.Identity as = identity.get();
                coordinator.send(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        by.offsetCommitVersionMax(),
                        version -> request(by, offsets, as),
                        answer);
            }

            @Override
            protected void on(ApiMessage response, short version) {
                react(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        mostSevereError((TxnOffsetCommitResponseData) response),
                        Done.getInstance());
            }
        }.attempt();
    }

    private TxnOffsetCommitRequestData request(
            TransactionalProducer by, Map<TopicPartition, OffsetAndMetadata> offsets, GroupOffsets.Identity as) {
        Map<String, TxnOffsetCommitRequestTopic> topics = new LinkedHashMap<>();
        offsets.forEach((partition, offset) -> topics.computeIfAbsent(
                        partition.topic(), name -> new TxnOffsetCommitRequestTopic().setName(name))
                .partitions()
                .add(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        .setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.leaderEpoch().orElse(-1))
                        .setCommittedMetadata(offset.metadata())));
        return KafkaClients.withMemberEpoch(new TxnOffsetCommitRequestData(), as.epoch())
                .setTransactionalId(by.transactionalId())
                .setProducerId(by.producerId())
                .setProducerEpoch(by.epoch())
                .setGroupId(coordinator.key())
                .setMemberId(as.memberId())
                .setTopics(new ArrayList<>(topics.values()));
    }

    private static Errors mostSevereError(TxnOffsetCommitResponseData response) {
        Errors worst = Errors.NONE;
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                worst = GroupOffsets.moreSevere(worst, Errors.forCode(partition.errorCode()));
            }
        }
        return worst;
    }
}
