package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The same with the protocol of Kafka 3, in which clients add partitions and groups to their transactions. */
@Tag("cluster")
class TransactionalWithOldProtocolIT extends TransactionalOnKafkaIT {
    private static final String FEATURE = "transaction.version";

    @BeforeAll
    static void useTheOldProtocol() throws Exception {
        try (Admin admin = new Clients(address()).admin()) {
            FeatureUpdate old = new FeatureUpdate((short) 1, UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of(FEATURE, old), new UpdateFeaturesOptions())
                    .all()
                    .get(30, TimeUnit.SECONDS);
            await("the brokers announce the old protocol").until(() -> {
                var finalized = admin.describeFeatures().featureMetadata().get(30, TimeUnit.SECONDS);
                return finalized.finalizedFeatures().get(FEATURE).maxVersionLevel() == 1;
            });
        }
    }
}
