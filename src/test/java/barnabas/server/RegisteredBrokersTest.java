package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.BrokerRemoved;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RegisteredBrokersTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final BrokerId OTHER = new BrokerId(2);

    @Test
    void brokersAreReportedWhenTheyChangeButNotFromImagesBeforeThisStart() {
        List<Set<BrokerId>> reported = new ArrayList<>();
        RegisteredBrokers brokers = new RegisteredBrokers(SELF, 8, reported::add);
        MetadataImage image = Clusters.EMPTY;
        for (MetadataRecord record : List.of(
                registered(SELF, 7),
                registered(OTHER, 1),
                registered(SELF, 8),
                registered(OTHER, 2),
                new BrokerRemoved(OTHER))) {
            image = image.replay(record);
            brokers.onImage(image);
        }

        assertThat(reported).containsExactly(Set.of(SELF, OTHER), Set.of(SELF));
    }

    private static BrokerRegistered registered(BrokerId broker, long incarnation) {
        return new BrokerRegistered(broker, incarnation, Uuid.ONE_UUID, "host", 9092, null);
    }
}
