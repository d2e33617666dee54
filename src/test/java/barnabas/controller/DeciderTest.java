package barnabas.controller;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.BalanceMode;
import barnabas.events.Events;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.Placement;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Only a new cluster takes the balancer's mode from the configuration file (rule W1). */
class DeciderTest {
    private static final BrokerId FOUNDER = new BrokerId(1);

    private MetadataImage image = MetadataImage.EMPTY;
    private int supported = FeatureLevel.NEWEST;

    private BalanceMode decide(BalanceMode initialMode, ControllerRequest request) {
        ControllerSettings settings = new ControllerSettings(
                FOUNDER,
                new TopicDefaults(1, 3, 1),
                InternalTopics.NONE,
                initialMode,
                List.of(FOUNDER),
                Map.of(),
                broker -> OptionalInt.of(supported),
                Events.NONE);
        new Decider(settings, new Placement(broker -> true, broker -> Integer.MAX_VALUE, new Random(1)))
                .decide(image, request)
                .records()
                .forEach(record -> image = image.replay(record));
        return BalancePolicy.of(image).mode();
    }

    private ControllerRequest start(int broker, long incarnation) {
        return new ControllerRequest.RegisterBroker(
                "castle",
                new BrokerImage(new BrokerId(broker), incarnation, new Uuid(1, broker), "host", 9092, null),
                supported);
    }

    @Test
    void aLaterChangeOfTheFileHasNoEffect() {
        assertThat(decide(BalanceMode.REPAIR, start(1, 1))).isEqualTo(BalanceMode.REPAIR);
        assertThat(decide(BalanceMode.ON, start(1, 2))).isEqualTo(BalanceMode.REPAIR);
        assertThat(decide(BalanceMode.ON, start(2, 1))).isEqualTo(BalanceMode.REPAIR);
    }

    @Test
    void anUpgradedClusterStaysOff() {
        supported = 2;
        decide(BalanceMode.ON, start(1, 1));
        supported = FeatureLevel.NEWEST;
        decide(BalanceMode.ON, start(1, 2));
        decide(BalanceMode.ON, new ControllerRequest.RaiseFeatureLevel(FeatureLevel.BALANCING));

        assertThat(decide(BalanceMode.ON, start(2, 1))).isEqualTo(BalanceMode.OFF);
        assertThat(image.featureLevel()).isEqualTo(FeatureLevel.BALANCING);
    }
}
