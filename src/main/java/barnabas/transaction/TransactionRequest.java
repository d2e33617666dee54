package barnabas.transaction;

import barnabas.model.CoordinatorRequest;
import barnabas.model.TopicPartition;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A request to the coordinator of a transactional id. */
public sealed interface TransactionRequest extends CoordinatorRequest<Object> {
    /** Empty for {@link List}, which is about all of them. */
    String transactionalId();

    /**
     * Initializes a producer with a transactional id. The response is an {@link InitProducerIdResponseData}.
     */
    record Init(InitProducerIdRequestData body) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return body.transactionalId();
        }

        @Override
        public InitProducerIdResponseData refused(Errors error) {
            return new InitProducerIdResponseData().setErrorCode(error.code());
        }
    }

    /**
     * Adds partitions to the transaction, in version 3 or below. The caller has checked that all of them exist and that
     * the client may write to them (rule X10). The response is an {@link AddPartitionsToTxnResponseData}.
     */
    record AddPartitions(AddPartitionsToTxnRequestData body) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return body.v3AndBelowTransactionalId();
        }

        @Override
        public AddPartitionsToTxnResponseData refused(Errors error) {
            return answered(partition -> error);
        }

        /** The response if some partitions cannot be added. Then none of the others is added either (rule X10). */
        public AddPartitionsToTxnResponseData refused(Map<TopicPartition, Errors> wrong) {
            return answered(partition -> wrong.getOrDefault(partition, Errors.OPERATION_NOT_ATTEMPTED));
        }

        private AddPartitionsToTxnResponseData answered(Function<TopicPartition, Errors> errors) {
            AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
            for (AddPartitionsToTxnTopic topic : body.v3AndBelowTopics()) {
                AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().setName(topic.name());
                for (int partition : topic.partitions()) {
                    Errors error = errors.apply(new TopicPartition(topic.name(), partition));
                    result.resultsByPartition()
                            .add(new AddPartitionsToTxnPartitionResult()
                                    .setPartitionIndex(partition)
                                    .setPartitionErrorCode(error.code()));
                }
                response.resultsByTopicV3AndBelow().add(result);
            }
            return response;
        }
    }

    /**
     * Adds the offsets of a consumer group to the transaction. The response is an {@link AddOffsetsToTxnResponseData}.
     *
     * @param offsets the partition of {@code __consumer_offsets} to which the group belongs
     */
    record AddOffsets(AddOffsetsToTxnRequestData body, TopicPartition offsets) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return body.transactionalId();
        }

        @Override
        public AddOffsetsToTxnResponseData refused(Errors error) {
            return new AddOffsetsToTxnResponseData().setErrorCode(error.code());
        }
    }

    /** Commits or aborts the transaction. The response is an {@link EndTxnResponseData}. */
    record End(EndTxnRequestData body) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return body.transactionalId();
        }

        @Override
        public EndTxnResponseData refused(Errors error) {
            return new EndTxnResponseData().setErrorCode(error.code());
        }
    }

    /** The leader of a partition asks BEFORE it appends to the transaction. The response is a {@link JoinResult}. */
    record Join(JoinRequest body) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return body.transactionalId();
        }

        @Override
        public JoinResult refused(Errors error) {
            return JoinResult.refused(error);
        }

        @Override
        public boolean onlyReads() {
            return !body.adds();
        }
    }

    /**
     * The response is a {@link ListTransactionsResponseData}.
     *
     * @param shows whether a transactional id matches the pattern in the request, and the client may know of it
     */
    record List(ListTransactionsRequestData body, Predicate<String> shows) implements TransactionRequest {
        @Override
        public String transactionalId() {
            return "";
        }

        @Override
        public ListTransactionsResponseData refused(Errors error) {
            return new ListTransactionsResponseData().setErrorCode(error.code());
        }

        @Override
        public boolean onlyReads() {
            return true;
        }
    }

    /** The response is a {@link DescribeTransactionsResponseData.TransactionState}. */
    record Describe(String transactionalId) implements TransactionRequest {
        @Override
        public DescribeTransactionsResponseData.TransactionState refused(Errors error) {
            return new DescribeTransactionsResponseData.TransactionState()
                    .setTransactionalId(transactionalId)
                    .setErrorCode(error.code());
        }

        @Override
        public boolean onlyReads() {
            return true;
        }
    }

    /** An operator aborts the open transaction and fences its producer. The response is one of {@link Errors}. */
    record Abort(String transactionalId) implements TransactionRequest {
        @Override
        public Errors refused(Errors error) {
            return error;
        }
    }
}
