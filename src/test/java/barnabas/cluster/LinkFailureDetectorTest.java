package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.ReplicationLinks.Liveness;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LinkFailureDetectorTest {
    private final LinkFailureDetector detector = new LinkFailureDetector(ConfigFactory.empty(), null);
    private Liveness link;

    private boolean isAvailable(OptionalLong member, Liveness known) {
        link = known;
        NoReplicationLinks links = new NoReplicationLinks() {
            @Override
            public Optional<Liveness> liveness(BrokerId broker) {
                return Optional.of(link);
            }
        };
        detector.watch(new LinkFailureDetector.Target(new BrokerId(2), links, Map.of()), member);
        return detector.isAvailable();
    }

    @Test
    void theDeathOfAFormerProcessSaysNothingAboutANewMember() {
        assertThat(isAvailable(OptionalLong.of(8), new Liveness(7, false, true)))
                .isTrue();
        assertThat(isAvailable(OptionalLong.of(8), new Liveness(8, false, true)))
                .isFalse();
    }

    @Test
    void aMemberOfTheFirstReleaseIsTheFirstLivingProcessOnItsLink() {
        assertThat(isAvailable(OptionalLong.empty(), new Liveness(7, false, true)))
                .isTrue();
        assertThat(isAvailable(OptionalLong.empty(), new Liveness(8, true, false)))
                .isTrue();
        assertThat(isAvailable(OptionalLong.empty(), new Liveness(8, false, true)))
                .isFalse();
        assertThat(isAvailable(OptionalLong.empty(), new Liveness(9, true, false)))
                .isFalse();
    }
}
