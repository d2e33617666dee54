package barnabas.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.Authorizer;
import barnabas.cli.CommandRun;
import barnabas.model.FeatureLevel;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that brokers of the first release have created, and that was not finalized. */
class FirstLevelTest {
    private static AdminBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dataDirectory) throws Exception {
        broker = new AdminBroker(dataDirectory, Authorizer.Mode.OFF, FeatureLevel.FIRST);
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @Test
    void theFeatureLevelIsRaisedWhenAllBrokersSupportIt() throws Exception {
        var toTwo = Map.of("barnabas.level", new FeatureUpdate((short) 2, FeatureUpdate.UpgradeType.UPGRADE));
        broker.features(id -> OptionalInt.of(1));
        assertThatThrownBy(() -> admin.updateFeatures(toTwo, new UpdateFeaturesOptions())
                        .all()
                        .get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(InvalidUpdateVersionException.class)
                .hasMessageContaining("Broker 7 supports feature levels up to 1");
        broker.features(id -> OptionalInt.of(2));
        admin.updateFeatures(toTwo, new UpdateFeaturesOptions().validateOnly(true))
                .all()
                .get(10, TimeUnit.SECONDS);
        assertThat(finalizedLevel()).isEqualTo(1);
        admin.updateFeatures(toTwo, new UpdateFeaturesOptions()).all().get(10, TimeUnit.SECONDS);
        assertThat(finalizedLevel()).isEqualTo(2);
        var groups = Map.of("group.version", new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.UNSAFE_DOWNGRADE));
        assertThatThrownBy(() -> admin.updateFeatures(groups, new UpdateFeaturesOptions())
                        .all()
                        .get(10, TimeUnit.SECONDS))
                .hasMessageContaining("'group.version' cannot be changed");
    }

    private static int finalizedLevel() throws Exception {
        return admin.describeFeatures()
                .featureMetadata()
                .get(10, TimeUnit.SECONDS)
                .finalizedFeatures()
                .get("barnabas.level")
                .maxVersionLevel();
    }

    @Test
    void belowTheBalancersLevelTheCommandsSayWhatIsMissing() {
        String at = " -b " + broker.bootstrap();
        CommandRun.of("topic create thin" + at).succeeded();

        assertThat(CommandRun.of("cluster remove 3" + at).err()).contains("needs feature level 3", "cluster finalize");
        assertThat(CommandRun.of("topic replicate thin 1" + at).err()).contains("needs feature level 3");
        assertThat(CommandRun.of("cluster drain 7 --cancel" + at).err()).contains("stores no drain");
        assertThat(CommandRun.of("cluster drain 7" + at).err()).contains("Broker 7 cannot be drained");
        assertThatThrownBy(() -> admin.unregisterBroker(-1).all().get()).hasMessageContaining("cannot be negative");
    }
}
