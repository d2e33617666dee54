package barnabas.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.it.Clients;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneBrokerIT {
    @RegisterExtension
    static final BarnabasExtension BARNABAS = BarnabasExtension.withBrokers(1);

    private final BarnabasCluster cluster = BARNABAS.cluster();
    private final Broker broker = cluster.brokers().get(0);
    private final Clients clients = new Clients(cluster.bootstrapServers());

    @Test
    void aTopicHasItsPartitionsAndSettings() throws Exception {
        cluster.createTopic("prices", 3, Map.of("cleanup.policy", "compact"));

        assertThat(cluster.leader("prices", 2)).isSameAs(broker);
        try (Admin admin = clients.admin()) {
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "prices");
            Config config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            assertThat(config.get("cleanup.policy").value()).isEqualTo("compact");
        }
    }

    @Test
    void aRefusedTopicHasTheBrokersMessage() {
        cluster.createTopic("twice", 1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.createTopic("twice", 1))
                .withMessageContaining("already exists");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.createTopic("misspelled", 1, Map.of("retention.m", "1")))
                .withMessageContaining("retention.m");
    }

    @Test
    void aPartitionThatDoesNotExistIsNamed() {
        cluster.createTopic("short", 1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.leader("short", 1))
                .withMessage("There is no partition short-1.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.leader("never-created", 0))
                .withMessage("There is no partition never-created-0.");
    }

    /** These codecs unpack native code into the broker's temporary folder, which has a relative path. */
    @ParameterizedTest
    @ValueSource(strings = {"snappy", "lz4", "zstd"})
    void compressedRecordsAreAccepted(String codec) throws Exception {
        cluster.createTopic(codec, 1);
        try (var producer = clients.producer(Map.of("compression.type", codec))) {
            RecordMetadata written =
                    producer.send(new ProducerRecord<>(codec, new byte[1000])).get();
            assertThat(written.offset()).isZero();
        }
    }

    @Test
    void recordsSurviveAKill() {
        cluster.createTopic("kept", 1);
        clients.fill("kept", 1, 10);

        broker.kill();
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.leader("kept", 0))
                .withMessageContaining("broker 1 (not running)");
        assertThatIllegalStateException().isThrownBy(broker::pause).withMessageContaining("does not run");
        broker.restart();

        assertThat(clients.readAll("kept").get(0)).hasSize(10);
    }

    @Test
    void aPausedBrokerAnswersOnlyWhenItIsResumed() throws Exception {
        cluster.createTopic("late", 1);
        try (var producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>("late", new byte[1])).get();

            broker.pause();
            Future<RecordMetadata> second = producer.send(new ProducerRecord<>("late", new byte[1]));
            assertThatThrownBy(() -> second.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            broker.resume();

            assertThat(second.get().offset()).isEqualTo(1);
        }
    }

    @Test
    void aSingleBrokerCannotBeIsolated() {
        assertThatIllegalStateException().isThrownBy(broker::isolate).withMessageContaining("pause()");
    }
}
