package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** A partition that an operator has placed, and that the balancer therefore leaves alone (rule W3). */
record RecordedDataPlacement(BrokerProcess broker) {
    private static final String TOPIC = "placed";

    void create(Admin admin) throws Exception {
        get(admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1)))))
                .all());
    }

    /** No request shows the mark. But a release writes a metadata record only for a partition that has it. */
    void assertThatItIsStillMarked(RecordedData recorded) throws Exception {
        if (recorded.has("topic " + TOPIC)) {
            try (Admin admin = Clients.of(broker).admin()) {
                assertThat(recordsOfARelease(admin)).isOne();
                assertThat(recordsOfARelease(admin)).isZero();
            }
        }
    }

    private long recordsOfARelease(Admin admin) throws Exception {
        long before = metadataEnd(admin);
        assertThat(new Routes(broker).fault("200 POST /api/balance/release {\"topic\":\"" + TOPIC + "\"}"))
                .isNull();
        return metadataEnd(admin) - before;
    }

    private static long metadataEnd(Admin admin) throws Exception {
        return get(admin.describeMetadataQuorum().quorumInfo()).highWatermark();
    }
}
