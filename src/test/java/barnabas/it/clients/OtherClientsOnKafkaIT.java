package barnabas.it.clients;

import barnabas.it.cluster.Cluster;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("kafka")
class OtherClientsOnKafkaIT extends OtherClientsContract {
    @Override
    Cluster newCluster() throws Exception {
        return Cluster.kafka(
                3,
                Map.of(
                        "auto.create.topics.enable", "false",
                        "producer.id.expiration.check.interval.ms", "500",
                        "min.insync.replicas", "2",
                        "offsets.topic.num.partitions", "4",
                        "group.initial.rebalance.delay.ms", "0"));
    }

    @Override
    boolean hasMirrors() {
        return false;
    }
}
