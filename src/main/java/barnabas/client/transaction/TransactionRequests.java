package barnabas.client.transaction;

import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.records.KafkaClients;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The requests to the coordinator of one transactional id. */
final class TransactionRequests {
    private static final String VERSION_FEATURE = "transaction.version";
    /** The version of the feature from which on brokers add partitions implicitly (KIP-890). */
    private static final int IMPLICIT_ADD_VERSION = 2;

    private static final int INIT_VERSION_MAX = 5;
    /** Newer versions are for brokers. */
    private static final int ADD_PARTITIONS_VERSION_MAX = 3;

    private static final int ADD_OFFSETS_VERSION_MAX = 4;

    private final Loop loop;
    private final Coordinator coordinator;

    TransactionRequests(Loop loop, Coordinator coordinator) {
        this.loop = loop;
        this.coordinator = coordinator;
    }

    /** Gets a new identity. This aborts the open transaction of the previous producer and fences it. */
    void initialize(Duration transactionTimeout, Duration timeout, Reply<TransactionalProducer> reply) {
        new TransactionQuery<>(loop, coordinator, timeout, "getting a producer id", Remedy.RETRY, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(
                        ApiKeys.INIT_PRODUCER_ID,
                        INIT_VERSION_MAX,
                        version -> new InitProducerIdRequestData()
                                .setTransactionalId(coordinator.key())
                                .setTransactionTimeoutMs((int) transactionTimeout.toMillis()),
                        answer);
            }

            @Override
            protected void on(ApiMessage message, short version) {
                InitProducerIdResponseData response = (InitProducerIdResponseData) message;
                boolean implicit = coordinator.finalizedVersion(VERSION_FEATURE) >= IMPLICIT_ADD_VERSION;
                react(
                        ApiKeys.INIT_PRODUCER_ID,
                        Errors.forCode(response.errorCode()),
                        new TransactionalProducer(
                                coordinator.key(), response.producerId(), response.producerEpoch(), implicit));
            }
        }.attempt();
    }

    /** Adds partitions to the transaction, before anything is written there. */
    void addPartitions(
            TransactionalProducer by,
            Set<TopicPartition> partitions,
            Duration timeout,
            Reply<Set<TopicPartition>> reply) {
        new TransactionQuery<>(loop, coordinator, timeout, "adding " + partitions, Remedy.RETRY, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        ADD_PARTITIONS_VERSION_MAX,
                        version -> addRequest(by, partitions),
                        answer);
            }

            @Override
            protected void on(ApiMessage response, short version) {
                react(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        mostSevereError((AddPartitionsToTxnResponseData) response),
                        partitions);
            }
        }.attempt();
    }

    private static AddPartitionsToTxnRequestData addRequest(TransactionalProducer by, Set<TopicPartition> partitions) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(by.transactionalId())
                .setV3AndBelowProducerId(by.producerId())
                .setV3AndBelowProducerEpoch(by.epoch());
        for (TopicPartition partition : partitions) {
            AddPartitionsToTxnTopic topic = request.v3AndBelowTopics().find(partition.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopic().setName(partition.topic());
                KafkaClients.add(request.v3AndBelowTopics(), topic);
            }
            topic.partitions().add(partition.partition());
        }
        return request;
    }

    /** The coordinator adds all partitions or none. The others then have an error without a reason. */
    private static Errors mostSevereError(AddPartitionsToTxnResponseData response) {
        Errors worst = Errors.NONE;
        for (var topic : response.resultsByTopicV3AndBelow()) {
            for (var partition : topic.resultsByPartition()) {
                Errors error = Errors.forCode(partition.partitionErrorCode());
                if (error != Errors.NONE && (worst == Errors.NONE || worst == Errors.OPERATION_NOT_ATTEMPTED)) {
                    worst = error;
                }
            }
        }
        return worst;
    }

    /** Adds a consumer group to the transaction, before its offsets are committed there. */
    void addGroup(TransactionalProducer by, String groupId, Duration timeout, Reply<String> reply) {
        new TransactionQuery<>(loop, coordinator, timeout, "adding group=" + groupId, Remedy.RETRY, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        ADD_OFFSETS_VERSION_MAX,
                        version -> new AddOffsetsToTxnRequestData()
                                .setTransactionalId(by.transactionalId())
                                .setProducerId(by.producerId())
                                .setProducerEpoch(by.epoch())
                                .setGroupId(groupId),
                        answer);
            }

            @Override
            protected void on(ApiMessage message, short version) {
                AddOffsetsToTxnResponseData response = (AddOffsetsToTxnResponseData) message;
                react(ApiKeys.ADD_OFFSETS_TO_TXN, Errors.forCode(response.errorCode()), groupId);
            }
        }.attempt();
    }

    /**
     * Commits or aborts the transaction. If a response is lost, the same request is repeated, and its response tells the
     * outcome of the first one (rule X45). Replies with the identity for the next transaction.
     */
    void end(TransactionalProducer by, boolean commit, Duration timeout, Reply<TransactionalProducer> reply) {
        Remedy late = commit ? Remedy.UNKNOWN_OUTCOME : Remedy.RETRY;
        String what = commit ? "committing the transaction" : "aborting the transaction";
        new TransactionQuery<>(loop, coordinator, timeout, what, late, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(
                        ApiKeys.END_TXN,
                        by.endVersionMax(),
                        version -> new EndTxnRequestData()
                                .setTransactionalId(by.transactionalId())
                                .setProducerId(by.producerId())
                                .setProducerEpoch(by.epoch())
                                .setCommitted(commit),
                        answer);
            }

            @Override
            protected void on(ApiMessage message, short version) {
                EndTxnResponseData response = (EndTxnResponseData) message;
                react(
                        ApiKeys.END_TXN,
                        Errors.forCode(response.errorCode()),
                        by.next(response.producerId(), response.producerEpoch()));
            }
        }.attempt();
    }
}
