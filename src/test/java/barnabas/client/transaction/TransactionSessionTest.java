package barnabas.client.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Failure;
import barnabas.client.net.FakeBrokers;
import barnabas.client.net.FakeBrokers.Asked;
import barnabas.client.net.ManualLoop;
import barnabas.client.net.Reply;
import barnabas.client.net.TestMetadata;
import barnabas.client.net.TestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TransactionSessionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers fake = new FakeBrokers(loop);
    private final List<String> heard = new ArrayList<>();
    private final ConnectionOptions connection = TestOptions.bootstrap(9001, 9002);
    private final Brokers brokers = fake.client(connection, () -> {}, heard);
    private final TransactionSession session = new TransactionSession(
            loop,
            brokers,
            connection.requestTimeout().toMillis(),
            connection::newRetryBackoff,
            new TransactionSession.Options(
                    "t", Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(120)),
            new TransactionSession.Owner() {
                @Override
                public void onReady(TransactionalProducer producer) {
                    heard.add("ready " + producer.producerId() + "/" + producer.epoch());
                }

                @Override
                public void onAdmitted() {
                    heard.add("admitted");
                }

                @Override
                public void onFailed(Failure failure) {
                    heard.add("failed " + failure.remedy());
                }
            });

    private final Reply<Done> reply = new Reply<>() {
        @Override
        public void done(Done done) {
            heard.add("committed");
        }

        @Override
        public void failed(Failure failure) {
            heard.add("not committed " + failure.remedy());
        }
    };

    private final class Group implements TransactionSession.Participant {
        @Override
        public String groupId() {
            return "g";
        }

        @Override
        public void commit(TransactionalProducer by, Reply<Done> reply) {
            heard.add("offsets");
            reply.done(Done.getInstance());
        }
    }

    /** The responses to EndTxn are up to the test. */
    private void start(int transactionVersion) {
        fake.listen(9001, 9002)
                .finalizeFeature("transaction.version", transactionVersion)
                .script(ApiKeys.METADATA, (port, asked) -> TestMetadata.orders(new Uuid(1, 2), 1, 1, 5))
                .script(ApiKeys.FIND_COORDINATOR, (port, asked) -> {
                    FindCoordinatorResponseData response = new FindCoordinatorResponseData();
                    response.coordinators().add(new Coordinator().setKey("t").setNodeId(1));
                    return response;
                })
                .script(
                        ApiKeys.INIT_PRODUCER_ID,
                        (port, asked) -> new InitProducerIdResponseData()
                                .setProducerId(7)
                                .setProducerEpoch((short) 3))
                .script(ApiKeys.ADD_OFFSETS_TO_TXN, (port, asked) -> {
                    heard.add("add group");
                    return new AddOffsetsToTxnResponseData();
                });
        brokers.refresh();
        session.start();
        loop.settle();
        assertThat(heard).containsExactly("ready 7/3");
        heard.clear();
    }

    private void commit() {
        session.commit(List.of(new Group()), reply);
        loop.settle();
    }

    private static EndTxnResponseData ended(Errors error) {
        return new EndTxnResponseData().setErrorCode(error.code());
    }

    private static AddPartitionsToTxnResponseData added(Errors error) {
        AddPartitionsToTxnTopicResult topic = new AddPartitionsToTxnTopicResult().setName("orders");
        topic.resultsByPartition()
                .add(new AddPartitionsToTxnPartitionResult()
                        .setPartitionIndex(0)
                        .setPartitionErrorCode(error.code()));
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        response.resultsByTopicV3AndBelow().add(topic);
        return response;
    }

    @Test
    void withTheNewProtocolBrokersAddPartitionsAndEachTransactionHasItsOwnEpoch() {
        start(2);
        assertThat(session.tryAdmit(ORDERS)).isTrue();
        commit();
        Asked end = fake.next();
        assertThat(end.version()).isEqualTo((short) 5);
        end.answer(ended(Errors.NONE).setProducerId(7).setProducerEpoch((short) 4));
        loop.settle();
        assertThat(heard).containsExactly("offsets", "ready 7/4", "committed");
    }

    @Test
    void withTheOldProtocolTheClientAddsPartitionsAndGroupsFirst() {
        start(1);
        assertThat(session.tryAdmit(ORDERS)).isFalse();
        loop.settle();
        Asked add = fake.next();
        assertThat(add.version()).isEqualTo((short) 3);
        add.answer(added(Errors.NONE));
        loop.settle();
        assertThat(session.tryAdmit(ORDERS)).isTrue();
        commit();
        Asked end = fake.next();
        assertThat(end.version()).isEqualTo((short) 4);
        end.answer(ended(Errors.NONE));
        loop.settle();
        assertThat(heard).containsExactly("admitted", "add group", "offsets", "ready 7/3", "committed");
        assertThat(session.tryAdmit(ORDERS)).as("in the next transaction").isFalse();
    }

    @Test
    void aPartitionThatTheCoordinatorRefusesFailsTheTransaction() {
        start(1);
        session.tryAdmit(ORDERS);
        loop.settle();
        fake.next().answer(added(Errors.TOPIC_AUTHORIZATION_FAILED));
        loop.settle();
        assertThat(heard).containsExactly("failed GIVE_UP");
    }

    @Test
    void aCommitWithoutAResponseIsRepeatedUntilItsOutcomeIsKnown() {
        start(2);
        session.tryAdmit(ORDERS);
        commit();
        for (int i = 0; i < 3; i++) {
            fake.next().cut();
            loop.pass(Duration.ofSeconds(2));
        }
        Asked again = fake.next();
        EndTxnRequestData request = (EndTxnRequestData) again.body();
        assertThat(request.committed()).isTrue();
        assertThat(request.producerEpoch()).isEqualTo((short) 3);
        again.answer(ended(Errors.NONE).setProducerId(7).setProducerEpoch((short) 4));
        loop.settle();
        assertThat(heard).containsExactly("offsets", "ready 7/4", "committed");
    }

    @Test
    void anAbortableErrorOfTheCommitLeavesTheTransactionToBeAborted() {
        start(2);
        session.tryAdmit(ORDERS);
        commit();
        fake.next().answer(ended(Errors.TRANSACTION_ABORTABLE));
        loop.settle();
        assertThat(heard).containsExactly("offsets", "not committed RETRY");
        session.abort(reason -> heard.add("aborted " + reason));
        loop.settle();
        Asked abort = fake.next();
        assertThat(((EndTxnRequestData) abort.body()).committed()).isFalse();
        abort.answer(ended(Errors.NONE).setProducerId(7).setProducerEpoch((short) 4));
        loop.settle();
        assertThat(heard).endsWith("aborted null");
    }

    @Test
    void aProducerIsOnlyFencedByAnotherOneUnlessItsTransactionHasTimedOut() {
        start(2);
        session.tryAdmit(ORDERS);
        commit();
        fake.next().answer(ended(Errors.PRODUCER_FENCED));
        loop.settle();
        assertThat(heard).containsExactly("offsets", "not committed GIVE_UP");
        heard.clear();
        loop.pass(Duration.ofSeconds(10));
        session.abort(reason -> heard.add("" + reason.remedy()));
        loop.settle();
        fake.next().answer(ended(Errors.PRODUCER_FENCED));
        loop.settle();
        assertThat(heard).containsExactly("RETRY");
    }

    @Test
    void anAbortWithoutATransactionSendsNothing() {
        start(2);
        session.abort(reason -> heard.add("aborted " + reason));
        loop.settle();
        assertThat(fake.unanswered()).isZero();
        assertThat(heard).containsExactly("aborted null");
    }
}
