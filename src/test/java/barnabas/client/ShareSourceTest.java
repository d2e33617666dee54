package barnabas.client;

import static barnabas.it.Jobs.failure;
import static barnabas.it.Jobs.got;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import barnabas.it.Jobs;
import barnabas.testkit.process.FreePorts;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What a share source refuses before it contacts a broker. */
class ShareSourceTest {
    private static final ActorSystem system = Jobs.newSystem();
    private static final AutoSubscription JOBS = Subscriptions.topics("jobs");

    private final ConsumerSettings<String, String> settings = ConsumerSettings.create(
                    system, new StringDeserializer(), new StringDeserializer())
            .withBootstrapServers("127.0.0.1:" + FreePorts.take(1).get(0))
            .withGroupId("workers");

    @AfterAll
    static void stopSystem() throws Exception {
        system.terminate();
        got(system.getWhenTerminated());
    }

    private static ClientException refusal(ConsumerSettings<String, String> settings, AutoSubscription subscription) {
        return failure(Consumer.shareSource(settings, subscription).runWith(Sink.ignore(), system));
    }

    @Test
    void itNeedsAGroupAndTheNamesOfTopics() {
        assertThat(refusal(settings.withGroupId(""), JOBS)).hasMessageStartingWith("group.id is not set");
        assertThat(refusal(settings, Subscriptions.topicPattern("j.*"))).hasMessageContaining("names of topics");
        assertThat(refusal(settings, JOBS.until(Map.of()))).hasMessageContaining("until(...)");
        assertThat(refusal(settings, JOBS.withRebalanceListener(system.deadLetters())))
                .hasMessageContaining("rebalance listener");
    }

    @Test
    void readCommittedIsRefusedBecauseOnlyTheGroupCanPromiseIt() {
        assertThat(refusal(settings.withProperty("isolation.level", "read_committed"), JOBS))
                .hasMessageContaining("share.isolation.level");
    }

    @Test
    void negativeLimitsAreRefused() {
        assertThatThrownBy(() -> settings.withShareBufferSize(-1)).hasMessage("share-buffer-size=-1 is negative");
        assertThatThrownBy(() -> settings.withMaxProcessingTime(Duration.ofSeconds(-1)))
                .hasMessageStartingWith("max-processing-time=");
    }
}
