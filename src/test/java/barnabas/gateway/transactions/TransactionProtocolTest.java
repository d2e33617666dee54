package barnabas.gateway.transactions;

import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_EPOCH;
import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_ID_MAPPING;
import static org.apache.kafka.common.protocol.Errors.INVALID_TXN_STATE;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.PRODUCER_FENCED;
import static org.apache.kafka.common.protocol.Errors.TRANSACTION_ABORTABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.gateway.transactions.RunningBroker.Topic;
import barnabas.gateway.transactions.TransactionalClient.Answer;
import barnabas.gateway.transactions.TransactionalClient.Identity;
import java.io.EOFException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What a broker answers to a transactional producer: to EndTxn by the state of the transaction, and after mistakes by the
 * version of the request. Each limit is tried with the versions on both sides of it.
 */
class TransactionProtocolTest {
    @RegisterExtension
    private static final RunningBroker broker = new RunningBroker();

    /** The versions of EndTxn before and since it returns the next identity (KIP-890). */
    private static final int V1 = 4;

    private static final int V2 = 5;

    private static final String GROUP = "readers";
    private static final boolean COMMIT = true;
    private static final boolean ABORT = false;

    private static Topic topic;

    private TransactionalClient client;
    private String id;
    private Identity first;

    @BeforeAll
    static void createTopic() throws Exception {
        topic = broker.createTopic("orders");
    }

    @BeforeEach
    void initialize(TestInfo test) {
        id = test.getDisplayName();
        client = broker.connect(id);
        first = client.init(5, Identity.NONE).identity();
    }

    @AfterEach
    void close() {
        client.close();
    }

    private void beginV1(Identity by) {
        assertThat(client.addPartition(3, by, topic)).isEqualTo(NONE);
    }

    private void beginV2(Identity by) {
        assertThat(client.produce(12, by, 0, topic, id)).isEqualTo(NONE);
    }

    private static Answer next(Identity after) {
        return new Answer(NONE, after.next());
    }

    private static Answer only(Errors error) {
        return new Answer(error, Identity.NONE);
    }

    // The responses to EndTxn

    @Test
    void anOpenTransactionEndsAndOnlyV2ReturnsAnIdentity() {
        beginV1(first);
        assertThat(client.end(V1, first, COMMIT)).isEqualTo(only(NONE));
        beginV1(first);
        assertThat(client.end(V2, first, COMMIT)).isEqualTo(next(first));
        beginV2(first.next());
        assertThat(client.end(V2, first, COMMIT))
                .as("the end of the previous transaction")
                .isEqualTo(only(PRODUCER_FENCED));
        assertThat(client.end(V2, first.next(), ABORT)).isEqualTo(next(first.next()));
    }

    @Test
    void anEndMayBeRepeatedWithTheSameResult() {
        beginV1(first);
        client.end(V1, first, COMMIT);
        assertThat(client.end(V1, first, COMMIT)).isEqualTo(only(NONE));
        assertThat(client.end(V1, first, ABORT)).isEqualTo(only(INVALID_TXN_STATE));
        beginV2(first);
        client.end(V2, first, ABORT);
        assertThat(client.end(V2, first, ABORT)).isEqualTo(next(first));
        assertThat(client.end(V2, first, COMMIT)).isEqualTo(only(TRANSACTION_ABORTABLE));
        beginV2(first.next());
        client.end(V2, first.next(), COMMIT);
        assertThat(client.end(V2, first.next(), ABORT)).isEqualTo(only(INVALID_TXN_STATE));
    }

    @Test
    void withoutATransactionV1CanOnlyAbortAndV2GetsItsNextIdentity() {
        assertThat(client.end(V1, first, ABORT)).isEqualTo(only(NONE));
        assertThat(client.end(V1, first, COMMIT)).isEqualTo(only(INVALID_TXN_STATE));
        assertThat(client.end(V2, first, COMMIT)).isEqualTo(next(first));
        assertThat(client.end(V2, first.next(), ABORT)).as("after a commit").isEqualTo(next(first.next()));
        Identity initialized = client.init(5, first.next().next()).identity();
        assertThat(client.end(V2, first.next().next(), ABORT)).isEqualTo(only(PRODUCER_FENCED));
        assertThat(client.end(V2, initialized, ABORT)).isEqualTo(next(initialized));
    }

    /** As Flink does after a restart (rule X3). */
    @Test
    void anotherConnectionMayEndAV2TransactionWithV1AndRepeatIt() {
        beginV2(first);
        try (TransactionalClient restarted = broker.connect(id)) {
            assertThat(restarted.end(V1, first, COMMIT)).isEqualTo(only(NONE));
            assertThat(restarted.end(V1, first, COMMIT)).isEqualTo(only(NONE));
            assertThat(restarted.end(V1, first, ABORT)).isEqualTo(only(INVALID_TXN_STATE));
        }
    }

    /** Rule X13. */
    @Test
    void aV2ProducerContinuesAfterATimeout() throws Exception {
        first = client.init(5, first, 1).identity();
        // The transaction may time out before the record is in the log.
        client.produce(12, first, 0, topic, "late");
        awaitAbort();
        assertThat(client.end(3, first, COMMIT)).isEqualTo(only(INVALID_TXN_STATE));
        assertThat(client.end(4, first, COMMIT)).isEqualTo(only(TRANSACTION_ABORTABLE));
        assertThat(client.end(V2, first, COMMIT)).isEqualTo(only(TRANSACTION_ABORTABLE));
        assertThat(client.end(V2, first, ABORT)).isEqualTo(next(first));
    }

    @Test
    void aV1ProducerIsFencedByATimeout() throws Exception {
        first = client.init(5, first, 1).identity();
        beginV1(first);
        awaitAbort();
        assertThat(client.end(1, first, COMMIT)).isEqualTo(only(INVALID_PRODUCER_EPOCH));
        assertThat(client.end(2, first, COMMIT)).isEqualTo(only(PRODUCER_FENCED));
        assertThat(client.end(V2, first, ABORT)).isEqualTo(only(PRODUCER_FENCED));
    }

    private void awaitAbort() {
        try (Admin admin = broker.clients().admin()) {
            Awaitility.await("the transaction times out").until(() -> {
                TransactionDescription described =
                        admin.describeTransactions(List.of(id)).description(id).get(30, TimeUnit.SECONDS);
                return described.state() == TransactionState.COMPLETE_ABORT;
            });
        }
    }

    @Test
    void anUnknownIdOrProducerIdIsReported() {
        Identity other = new Identity(first.producerId() + 1_000_000, (short) 0);
        try (TransactionalClient unknown = broker.connect("unknown")) {
            for (int version : List.of(0, V1, V2)) {
                assertThat(client.end(version, other, COMMIT)).isEqualTo(only(INVALID_PRODUCER_ID_MAPPING));
                assertThat(unknown.end(version, first, COMMIT)).isEqualTo(only(INVALID_PRODUCER_ID_MAPPING));
            }
        }
    }

    // Errors by version

    @Test
    void coordinatorsReportAnOlderEpochAsEachVersionKnowsIt() {
        client.init(5, Identity.NONE);
        assertThat(client.init(3, first).error()).isEqualTo(INVALID_PRODUCER_EPOCH);
        assertThat(client.init(4, first).error()).isEqualTo(PRODUCER_FENCED);
        assertThat(client.addPartition(1, first, topic)).isEqualTo(INVALID_PRODUCER_EPOCH);
        assertThat(client.addPartition(2, first, topic)).isEqualTo(PRODUCER_FENCED);
        assertThat(client.addOffsets(1, first, GROUP)).isEqualTo(INVALID_PRODUCER_EPOCH);
        assertThat(client.addOffsets(2, first, GROUP)).isEqualTo(PRODUCER_FENCED);
        assertThat(client.end(1, first, ABORT)).isEqualTo(only(INVALID_PRODUCER_EPOCH));
        assertThat(client.end(2, first, ABORT)).isEqualTo(only(PRODUCER_FENCED));
    }

    @Test
    void recordsAndOffsetsWithAnOlderEpochGetTheSameErrorInEveryVersion() {
        client.init(5, Identity.NONE);
        for (int version = 3; version <= 13; version++) {
            assertThat(client.produce(version, first, 0, topic, "fenced"))
                    .as("Produce %d", version)
                    .isEqualTo(INVALID_PRODUCER_EPOCH);
        }
        for (int version = 0; version <= 5; version++) {
            assertThat(client.commitOffset(version, first, GROUP, topic, 1))
                    .as("TxnOffsetCommit %d", version)
                    .isEqualTo(INVALID_PRODUCER_EPOCH);
        }
    }

    @Test
    void newerVersionsLearnThatTheyCanAbortIfAPartitionIsNotInTheTransaction() {
        assertThat(client.produce(10, first, 0, topic, "alone")).isEqualTo(INVALID_TXN_STATE);
        assertThat(client.produce(11, first, 0, topic, "alone")).isEqualTo(TRANSACTION_ABORTABLE);
        assertThat(client.produce(12, first, 0, topic, "adds itself")).isEqualTo(NONE);
        assertThat(client.commitOffset(3, first, GROUP, topic, 1)).isEqualTo(INVALID_TXN_STATE);
        assertThat(client.commitOffset(4, first, GROUP, topic, 1)).isEqualTo(TRANSACTION_ABORTABLE);
        assertThat(client.commitOffset(5, first, GROUP, topic, 1)).isEqualTo(NONE);
    }

    /** Rule X16. */
    @Test
    void anOlderConnectionThatEndsAV1TransactionIsClosedAndTheTransactionStaysOpen() {
        try (TransactionalClient newer = broker.connect(id)) {
            assertThat(newer.addPartition(3, first, topic)).isEqualTo(NONE);

            assertThatThrownBy(() -> client.end(V1, first, COMMIT)).hasCauseInstanceOf(EOFException.class);

            assertThat(newer.end(V1, first, ABORT)).isEqualTo(only(NONE));
        }
    }
}
