package barnabas.gateway.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.transactions.RunningBroker.Topic;
import barnabas.gateway.transactions.TransactionalClient.Answer;
import barnabas.gateway.transactions.TransactionalClient.Identity;
import java.io.EOFException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What producers get while they have to wait for their coordinator, or for the end of their previous transaction. */
class OfflineCoordinatorTest {
    @RegisterExtension
    private static final RunningBroker broker = new RunningBroker("transactions.wait-max = 500ms");

    private static final String ID = "shop";

    @Test
    void eachVersionGetsAnErrorAfterWhichItsClientsTryAgain() throws Exception {
        Topic offline = broker.createTopic("offline");
        Topic orders = broker.createTopic("orders");
        Identity first;
        try (TransactionalClient client = broker.connect(ID)) {
            first = client.init(5, Identity.NONE).identity();
            assertThat(client.produce(12, first, 0, offline, "plum")).isEqualTo(Errors.NONE);
        }
        broker.restartWithout("__transaction_state", offline.name());
        try (TransactionalClient client = broker.connect(ID)) {
            await("the partition has a leader")
                    .until(() -> client.produce(3, first, 0, orders, "pear") == Errors.NOT_ENOUGH_REPLICAS);
            // The oldest version, and those around the change of the protocol. Each refusal takes a second.
            for (int version : new int[] {3, 11, 12}) {
                assertThat(client.produce(version, first, 0, orders, "pear"))
                        .as("Produce %d", version)
                        .isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
            }
            await("the group's coordinator asks that of the transaction")
                    .until(() ->
                            client.commitOffset(2, first, "readers", orders, 1) == Errors.COORDINATOR_LOAD_IN_PROGRESS);
            assertThat(client.commitOffset(1, first, "readers", orders, 1)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

            broker.repair("__transaction_state");
            Answer committed = await("the coordinator is back")
                    .until(() -> client.end(5, first, true), answer -> answer.error() == Errors.NONE);
            assertThat(client.produce(12, committed.identity(), 0, orders, "pear"))
                    .as("the previous transaction cannot end in the partition that is offline")
                    .isEqualTo(Errors.CONCURRENT_TRANSACTIONS);

            broker.repair(offline.name());
            await("the next transaction begins")
                    .until(() -> client.produce(12, committed.identity(), 0, orders, "pear") == Errors.NONE);
        }
    }

    /** Rule X16. */
    @Test
    void aConnectionFromBeforeTheElectionIsClosedIfItBeginsWithTheEndOfAV1Transaction() throws Exception {
        Topic topic = broker.createTopic("invoices");
        Identity identity;
        try (TransactionalClient client = broker.connect("office")) {
            identity = client.init(4, Identity.NONE).identity();
            assertThat(client.addPartition(3, identity, topic)).isEqualTo(Errors.NONE);
        }
        broker.restartWithout("__transaction_state");
        try (TransactionalClient older = broker.connect("office")) {
            assertThat(older.end(4, identity, true).error()).isNotEqualTo(Errors.NONE);
            broker.repair("__transaction_state");
            broker.awaitCoordinators();

            assertThatThrownBy(() -> older.end(4, identity, true)).hasCauseInstanceOf(EOFException.class);
        }
        try (TransactionalClient newer = broker.connect("office")) {
            assertThat(newer.end(4, identity, false).error()).isEqualTo(Errors.NONE);
        }
    }
}
