package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.gateway.RawClient;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transactions that an external coordinator commits together with changes in other systems (rule X46). */
@Tag("cluster")
@Tag("side-by-side")
class TwoPhaseCommitIT {
    @RegisterExtension
    private static final BrokerProcess broker =
            BrokerProcess.create().with("transactions.partitions = 1").with("transactions.two-phase-commit = true");

    private static final TopicPartition P0 = new TopicPartition("orders", 0);
    private static final TopicPartition P1 = new TopicPartition("orders", 1);

    private final Clients clients = Clients.of(broker);

    private List<String> committed() {
        return clients.readValues("orders", "read_committed");
    }

    @Test
    void aPreparedTransactionOutlivesItsProducerAndTheBroker() throws Exception {
        clients.createTopic("orders", 2, Map.of());
        InitProducerIdResponseData producer;
        try (TwoPhaseClient first = new TwoPhaseClient(broker, "shop")) {
            producer = first.initialize();
            assertThat(first.send(P0, "plum")).isEqualTo(Errors.NONE);
            assertThat(first.send(P1, "jam")).isEqualTo(Errors.NONE);
        }
        broker.kill();
        broker.start();
        assertThat(committed()).isEmpty();

        try (TwoPhaseClient second = new TwoPhaseClient(broker, "shop")) {
            InitProducerIdResponseData kept = second.keep();
            assertThat(kept.ongoingTxnProducerId()).isEqualTo(producer.producerId());
            assertThat(kept.ongoingTxnProducerEpoch()).isEqualTo(producer.producerEpoch());
            assertThat(second.send(P0, "late"))
                    .as("a prepared transaction can only end")
                    .isEqualTo(Errors.INVALID_TXN_STATE);
            broker.kill();
            broker.start();
        }

        try (TwoPhaseClient third = new TwoPhaseClient(broker, "shop")) {
            assertThat(third.keep().ongoingTxnProducerId()).isEqualTo(producer.producerId());
            assertThat(third.commit()).isEqualTo(Errors.NONE);
            assertThat(third.commit()).as("repeated").isEqualTo(Errors.NONE);
        }
        clients.awaitMarkers("orders");
        assertThat(committed()).containsExactlyInAnyOrder("plum", "jam");

        try (TwoPhaseClient fourth = new TwoPhaseClient(broker, "shop")) {
            assertThat(fourth.keep().ongoingTxnProducerId()).isEqualTo(-1);
            assertThat(fourth.commit()).as("repeated by a successor").isEqualTo(Errors.NONE);
            assertThat(fourth.initialize().errorCode()).isZero();
            assertThat(fourth.send(P0, "soup")).isEqualTo(Errors.NONE);
            assertThat(fourth.commit()).isEqualTo(Errors.NONE);
        }
        clients.awaitMarkers("orders");
        assertThat(committed()).containsExactlyInAnyOrder("plum", "jam", "soup");
    }

    @Test
    void clientsLearnThatTheBrokerTakesPart() {
        try (RawClient client = new RawClient(broker.kafkaPort())) {
            client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
            ApiVersionsResponseData versions = client.receive(0, 1, new ApiVersionsResponseData());
            assertThat(versions.apiKeys().find(ApiKeys.INIT_PRODUCER_ID.id).maxVersion())
                    .isEqualTo((short) 6);
        }
    }
}
