package barnabas.metadata;

import static barnabas.metadata.Clusters.brokers;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule W10. */
class BrokerRemovalTest {
    private static final List<BrokerId> FOUNDERS = brokers(1, 2, 3);

    private MetadataImage image = Clusters.of(1, 2, 3, 4, 14);
    private boolean isOnline;
    private boolean isMember;

    private Outcome remove(int broker) {
        Decision<Outcome> decision =
                BrokerRemoval.decide(image, FOUNDERS, new BrokerId(broker), id -> isOnline, id -> isMember);
        image = Clusters.after(image, decision);
        return decision.answer();
    }

    @Test
    void theClusterForgetsTheBrokerWithItsSettingsAndItsPlacesInTheLists() {
        image = image.replay(new BrokerConfigChanged(new BrokerId(4), Map.of("max.connections", "5")));
        image = Clusters.withSetting(image, "barnabas.balance.draining", "14, 4");
        image = Clusters.withSetting(image, "barnabas.balance.no-leaders", "4");

        assertThat(remove(4)).isEqualTo(Outcome.DONE);

        assertThat(image.brokers()).containsOnlyKeys(brokers(1, 2, 3, 14));
        assertThat(image.configuredBrokers()).isEmpty();
        assertThat(image.clusterConfigs()).isEqualTo(Map.of("barnabas.balance.draining", "14"));
        assertThat(remove(4).error()).isEqualTo(Errors.BROKER_ID_NOT_REGISTERED);
    }

    @Test
    void aFounderIsRemovedOnlyAfterItsVoteAndItsLastReplicaHaveLeft() {
        Uuid orders = Clusters.idOf("orders");
        image = Clusters.withTopic(image, "orders", 1, Map.of())
                .replay(new PartitionReassigned(orders, 0, brokers(4, 1), brokers(4), brokers(1)));
        assertThat(remove(1).message())
                .startsWith("Broker 1 has 1 replica: run 'barnabas cluster drain 1' first.")
                .contains("orders-0 cannot move without a majority", "cluster recover", "delete the topic");

        image = image.replay(new PartitionReassigned(orders, 0, brokers(4), List.of(), List.of()));
        assertThat(remove(1).message()).startsWith("Broker 1 votes on the metadata");

        image = image.replay(new MetadataVotersChosen(brokers(4, 2, 3)));
        assertThat(remove(1)).isEqualTo(Outcome.DONE);
    }

    @Test
    void aBrokerThatMayStillBeRunningStays() {
        isMember = true;
        assertThat(remove(4).error()).isEqualTo(Errors.OPERATION_NOT_ATTEMPTED);

        isOnline = true;
        assertThat(remove(4).message()).isEqualTo("Broker 4 is online: stop it first.");
        assertThat(image.brokers()).hasSize(5);
    }

    @Test
    void olderVersionsNeverSeeTheRecord() {
        image = Clusters.of(1, 4).replay(new MetadataRecord.FeatureLevelRaised(2));

        assertThat(remove(4).message()).contains("needs feature level 3", "barnabas cluster finalize");
        assertThat(image.brokers()).hasSize(2);
    }

    @Test
    void aClusterThatHasShrunkDoesNotWaitForItsFounders() {
        TopicDefaults defaults = new TopicDefaults(1, 3, 3);
        image = Clusters.of(1, 2, 3).replay(new MetadataVotersChosen(brokers(1)));
        remove(2);
        remove(3);

        assertThat(defaults.replicationFactor(image)).isEqualTo(1);
        assertThat(defaults.replicationFactor(Clusters.of(1))).isEqualTo(3);
    }

    @Test
    void noReplicaIsToReturnToARemovedBroker() {
        Uuid orders = Clusters.idOf("orders");
        image = Clusters.withTopic(image, "orders", 1, Map.of())
                .replay(new PartitionReassigned(
                        orders, 0, brokers(1, 2), List.of(), List.of(), null, true, brokers(1, 4)));

        remove(4);

        assertThat(image.partition(orders, 0).placement()).isEqualTo(brokers(1));
    }
}
