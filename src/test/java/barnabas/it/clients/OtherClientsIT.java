package barnabas.it.clients;

import barnabas.it.cluster.Cluster;
import org.junit.jupiter.api.Tag;

@Tag("cluster")
@Tag("essential")
class OtherClientsIT extends OtherClientsContract {
    @Override
    Cluster newCluster() {
        return Cluster.barnabas(
                "topics.auto-create = false",
                "log.retention-check-interval = 500ms",
                "kafka.rebootstrap-producers = true");
    }

    @Override
    boolean hasMirrors() {
        return true;
    }
}
