package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.remote.artery.ArterySettings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class RemotingCompressionTest {
    /** The stale table that application.conf describes is too rare to provoke, so this test guards the setting. */
    @Test
    void remotingAdvertisesNoCompressionTables() {
        Config defaults = ConfigFactory.load();
        Config compression = defaults.getConfig("barnabas")
                .withFallback(defaults)
                .getConfig("akka.remote.artery.advanced.compression");

        assertThat(new ArterySettings.Compression(compression).Enabled()).isFalse();
    }
}
