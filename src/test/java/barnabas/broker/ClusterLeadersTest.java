package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.ReplicationLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ClusterLeadersTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);
    private static final Uuid TOPIC = new Uuid(9, 9);
    private static final PartitionId ORDERS = new PartitionId("orders", 0, TOPIC);
    private static final PartitionImage PLACES = new PartitionImage(0, List.of(THREE, ONE, TWO));
    private static final TopicImage TOPIC_IMAGE = new TopicImage(TOPIC, "orders", List.of(PLACES), Map.of());

    private final SaidLinks links = new SaidLinks();
    private final ClusterLeaders leaders = new ClusterLeaders(links);
    private final MetadataImage image = registered(registered(registered(Clusters.EMPTY, ONE), TWO), THREE);

    @Test
    void theLeaderIsTheBrokerThatAnnouncesItOnItsLink() {
        links.contacts.put(TWO, contact(true));
        links.contacts.put(THREE, contact(true));
        links.led.put(ORDERS.topicIdPartition(), new ReplicationLinks.AnnouncedLeader(TWO, 4, Set.of(ONE, TWO)));

        PartitionStatus status = status();

        assertThat(status.leader()).isEqualTo(new Leaders.Leader(TWO, 4, Set.of(ONE, TWO)));
        assertThat(status.inSync()).containsExactly(ONE, TWO);
        assertThat(status.offline()).isEmpty();
    }

    @Test
    void withoutALeaderNoReplicaIsInSync() {
        links.contacts.put(TWO, contact(true));
        links.contacts.put(THREE, contact(true));

        assertThat(status()).isEqualTo(new PartitionStatus(null, List.of(), List.of(), List.of()));
    }

    @Test
    void withoutALeaderTheLastInSyncReplicasAreKnown() {
        links.contacts.put(TWO, contact(false));
        links.last.put(ORDERS.topicIdPartition(), new ReplicationLinks.AnnouncedLeader(TWO, 4, Set.of(ONE, TWO)));

        PartitionStatus status = status();

        assertThat(status.leader()).isNull();
        assertThat(status.inSync()).isEmpty();
        assertThat(status.lastInSync()).containsExactly(ONE, TWO);
    }

    @Test
    void aReplicaOnAnOfflineBrokerIsNotInSyncEvenBeforeTheLeaderReportsIt() {
        links.contacts.put(TWO, contact(false));
        links.led.put(ORDERS.topicIdPartition(), new ReplicationLinks.AnnouncedLeader(ONE, 4, Set.of(ONE, TWO, THREE)));

        PartitionStatus status = status();

        assertThat(status.inSync()).containsExactly(ONE);
        assertThat(status.offline()).containsExactly(THREE, TWO);
    }

    @Test
    void aLeaderOnAnUnregisteredBrokerIsIgnored() {
        links.contacts.put(TWO, contact(true));
        links.led.put(ORDERS.topicIdPartition(), new ReplicationLinks.AnnouncedLeader(new BrokerId(9), 4, Set.of()));

        assertThat(status().leader()).isNull();
    }

    @Test
    void aLostBrokerWasAliveLatelyForSomeSeconds() {
        links.contacts.put(TWO, new ReplicationLinks.Contact(false, true, 1_000));

        links.nowMs = 1_000 + ClusterLeaders.OFFLINE_GRACE_MS - 1;
        assertThat(leaders.isAlive(TWO)).isFalse();
        assertThat(leaders.wasAliveLately(TWO)).isTrue();

        links.nowMs++;
        assertThat(leaders.wasAliveLately(TWO)).isFalse();
        assertThat(leaders.wasAliveLately(THREE)).as("it was never online").isFalse();
    }

    private PartitionStatus status() {
        return new PartitionStatuses(leaders, image).of(TOPIC_IMAGE, PLACES);
    }

    private static MetadataImage registered(MetadataImage image, BrokerId broker) {
        return image.replay(new MetadataRecord.BrokerRegistered(broker, 1, Uuid.ZERO_UUID, "host", 9092, null));
    }

    private static ReplicationLinks.Contact contact(boolean connected) {
        return new ReplicationLinks.Contact(connected, !connected, 0);
    }

    /** Links with the leaders and contacts that the test sets. */
    private static final class SaidLinks extends NoReplicationLinks {
        private final Map<TopicIdPartition, AnnouncedLeader> led = new HashMap<>();
        private final Map<TopicIdPartition, AnnouncedLeader> last = new HashMap<>();
        private final Map<BrokerId, Contact> contacts = new HashMap<>();
        private long nowMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public Optional<AnnouncedLeader> leader(TopicIdPartition partitionKey) {
            return Optional.ofNullable(led.get(partitionKey));
        }

        @Override
        public Optional<AnnouncedLeader> lastLeader(TopicIdPartition partitionKey) {
            return Optional.ofNullable(last.get(partitionKey));
        }

        @Override
        public Map<BrokerId, Contact> contacts() {
            return contacts;
        }

        @Override
        public boolean isReachable(BrokerId broker) {
            return broker.equals(ONE)
                    || (contacts.containsKey(broker) && contacts.get(broker).connected());
        }
    }
}
