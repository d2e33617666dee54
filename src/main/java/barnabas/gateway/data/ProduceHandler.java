package barnabas.gateway.data;

import barnabas.broker.Leaders.Leader;
import barnabas.broker.ProduceGate;
import barnabas.events.Events;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.metrics.TopicMeter;
import barnabas.model.InternalTopicNames;
import barnabas.partition.ProduceResult;
import barnabas.partition.Sender;
import barnabas.partition.TransactionalSender;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import barnabas.records.Verdict;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponseCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce. It passes the batches of each partition to the local replica, and answers when all replicas have
 * answered. With acks=0 there is no response. If such a request fails, the connection is closed to notify the client.
 */
public final class ProduceHandler implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private static final short ACKS_NONE = 0;
    private static final short ACKS_LEADER = 1;
    private static final short ACKS_ALL = -1;
    private static final short CURRENT_LEADER_SINCE = 10;
    private static final short TOPIC_ID_SINCE = 13;

    /** The client id with which Kafka's tools may write to internal topics. */
    private static final String ADMIN_CLIENT = "__admin_client";

    private static final String INTERNAL_TOPIC_MESSAGE = "Only group coordinators may write to this topic.";

    private final PartitionLookup partitions;
    private final ProduceGate gate;
    private final Meters meters;
    private final Refusals refusals;

    /** @param events gets an event for each refused partition */
    public ProduceHandler(PartitionLookup partitions, ProduceGate gate, Meters meters, Events events) {
        this.partitions = partitions;
        this.gate = gate;
        this.meters = meters;
        this.refusals = new Refusals(events);
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.PRODUCE;
    }

    @Override
    public void handle(ApiRequest<ProduceRequestData> request, Reply<ProduceResponseData> reply) {
        gate.runOrQueue(() -> {
            try {
                produceAll(request, reply);
            } catch (RuntimeException bug) {
                reply.fail(bug); // later responses wait for this one
            }
        });
    }

    private void produceAll(ApiRequest<ProduceRequestData> request, Reply<ProduceResponseData> reply) {
        ProduceRequestData body = request.body();
        MetadataImage image = partitions.image();
        TopicProduceResponseCollection topics =
                new TopicProduceResponseCollection(body.topicData().size());
        ResponseCollector collector = new ResponseCollector(() -> answer(request, topics, reply));
        for (TopicProduceData topic : body.topicData()) {
            boolean byId = request.version() >= TOPIC_ID_SINCE;
            TopicImage known = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            String name = !byId ? topic.name() : known == null ? "" : known.name();
            boolean ofCoordinators = isOfCoordinators(name, request.clientId());
            List<PartitionProduceResponse> results =
                    new ArrayList<>(topic.partitionData().size());
            for (PartitionProduceData partition : topic.partitionData()) {
                PartitionProduceResponse result = new PartitionProduceResponse().setIndex(partition.index());
                results.add(result);
                if (ofCoordinators) {
                    ProduceResult refused =
                            ProduceResult.refused(Errors.INVALID_TOPIC_EXCEPTION, INTERNAL_TOPIC_MESSAGE);
                    fill(result, refused, request, name);
                } else {
                    produce(
                            request,
                            name,
                            partition,
                            partitions.find(known, byId, partition.index()),
                            result,
                            collector);
                }
            }
            topics.add(new TopicProduceResponse()
                    .setName(name)
                    .setTopicId(topic.topicId())
                    .setPartitionResponses(results));
        }
        collector.seal();
    }

    private static boolean isOfCoordinators(String topic, String clientId) {
        // Kafka lets tools write to its own internal topics. Nobody may write to that of the schemas (rule R2).
        return InternalTopicNames.isInternal(topic)
                && (!clientId.equals(ADMIN_CLIENT) || topic.equals(InternalTopicNames.SCHEMAS));
    }

    private void produce(
            ApiRequest<ProduceRequestData> request,
            String topic,
            PartitionProduceData partition,
            PartitionLookup.Found found,
            PartitionProduceResponse result,
            ResponseCollector collector) {
        ProduceRequestData body = request.body();
        if (body.acks() != ACKS_NONE && body.acks() != ACKS_LEADER && body.acks() != ACKS_ALL) {
            ProduceResult refused = ProduceResult.refused(Errors.INVALID_REQUIRED_ACKS, "acks=" + body.acks());
            fill(result, refused, request, topic);
        } else if (BatchHeader.isTransactional(RecordBatches.buffer(partition.records()))
                && !mayUseTransactionalId(request)) {
            ProduceResult refused = ProduceResult.refused(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, null);
            fill(result, refused, request, topic);
        } else if (found.replica() == null) {
            fill(result, ProduceResult.refused(found.error(), null), request, topic);
        } else {
            TopicMeter meter = meters.topic(topic);
            ByteBuffer batches = RecordBatches.buffer(partition.records());
            ByteBuffer taken = batches.duplicate();
            Verdict readable = request.codecs().check(batches);
            CompletionStage<ProduceResult> outcome = readable.isOk()
                    ? found.replica()
                            .produce(batches, body.acks(), timeoutMs(body, topic, partition.index()), sender(request))
                    : CompletableFuture.completedFuture(ProduceResult.refused(readable));
            collector.collect(outcome, (produced, failure) -> {
                ProduceResult produceResult = produced == null ? serverError(failure) : produced;
                recordMetrics(meter, taken, produceResult);
                fill(result, produceResult, request, topic);
            });
        }
    }

    /** Only the batch says whether it belongs to a transaction. The request may say something else (CVE-2018-17196). */
    private static boolean mayUseTransactionalId(ApiRequest<ProduceRequestData> request) {
        String id = request.body().transactionalId();
        return id != null
                && (request.permissions().areUnlimited()
                        || request.permissions()
                                .allow(ApiKeys.PRODUCE.name, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id));
    }

    private static Sender sender(ApiRequest<ProduceRequestData> request) {
        String id = request.body().transactionalId();
        if (id != null) {
            boolean addsPartitions = request.version() >= TransactionErrors.ADDS_PARTITIONS_SINCE;
            return new TransactionalSender(id, addsPartitions, request.isFromLibrdkafka());
        }
        if (request.isFromLibrdkafka()) {
            return Sender.WithoutTransactions.LIBRDKAFKA;
        }
        return request.isFromJavaClient() ? Sender.WithoutTransactions.JAVA_PRODUCER : Sender.WithoutTransactions.OTHER;
    }

    private static void recordMetrics(TopicMeter meter, ByteBuffer batches, ProduceResult outcome) {
        if (outcome.error() == Errors.NONE) {
            meter.produced(RecordBatches.recordCount(batches), batches.remaining());
        } else {
            meter.produceFailed();
        }
    }

    private static ProduceResult serverError(@Nullable Throwable failure) {
        return ProduceResult.refused(Errors.UNKNOWN_SERVER_ERROR, failure == null ? null : failure.getMessage());
    }

    private void fill(
            PartitionProduceResponse result,
            ProduceResult produced,
            ApiRequest<ProduceRequestData> request,
            String topic) {
        Errors error = TransactionErrors.ofProduce(request.version(), produced.error());
        result.setErrorCode(error.code())
                .setBaseOffset(produced.baseOffset())
                .setLogAppendTimeMs(produced.logAppendTimeMs())
                .setLogStartOffset(produced.logStartOffset())
                .setErrorMessage(produced.message());
        for (int index : produced.badRecords()) {
            result.recordErrors().add(new BatchIndexAndErrorMessage().setBatchIndex(index));
        }
        refusals.report("Produce", request.clientId(), topic, result.index(), error, produced.message());
    }

    private void answer(
            ApiRequest<ProduceRequestData> request,
            TopicProduceResponseCollection topics,
            Reply<ProduceResponseData> reply) {
        if (request.body().acks() != ACKS_NONE) {
            ProduceResponseData response = new ProduceResponseData().setResponses(topics);
            if (request.version() >= CURRENT_LEADER_SINCE) {
                addLeaderHints(response, request.listener());
            }
            reply.send(response);
            return;
        }
        for (TopicProduceResponse topic : topics) {
            for (PartitionProduceResponse result : topic.partitionResponses()) {
                if (result.errorCode() != Errors.NONE.code()) {
                    reply.disconnect("produce with acks=0 failed: partition=" + topic.name() + "-" + result.index()
                            + " error=" + Errors.forCode(result.errorCode()));
                    return;
                }
            }
        }
        reply.sendNothing();
    }

    private void addLeaderHints(ProduceResponseData response, String listener) {
        LeaderHints hints = new LeaderHints(partitions);
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse result : topic.partitionResponses()) {
                Leader leader = hints.leaderAfter(result.errorCode(), topic.name(), result.index());
                if (leader != null) {
                    result.currentLeader().setLeaderId(leader.broker().value()).setLeaderEpoch(leader.epoch());
                }
            }
        }
        for (BrokerImage broker : hints.endpoints()) {
            BrokerImage.Place address = broker.address(listener);
            response.nodeEndpoints()
                    .add(new NodeEndpoint()
                            .setNodeId(broker.id().value())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(broker.rack()));
        }
    }

    private int timeoutMs(ProduceRequestData body, String topic, int partition) {
        return RequestTimeouts.ofPartitionMs(
                body.timeoutMs(), body.acks() == ACKS_ALL && partitions.image().isReplicated(topic, partition));
    }
}
