package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.security.Security;
import org.junit.jupiter.api.Test;

class LauncherTest {
    /** A recreated pod has its old name and a new address. */
    @Test
    void theAddressOfANameIsLookedUpAgainAfterSomeSeconds() {
        String ttl = "networkaddress.cache.ttl";
        String unknownTtl = "networkaddress.cache.negative.ttl";
        Launcher.prepare();
        assertThat(Security.getProperty(ttl)).isEqualTo("3");
        assertThat(Security.getProperty(unknownTtl)).isEqualTo("1");

        Config akka = AkkaSettings.of(NodeConfig.of(ConfigFactory.empty()), Path.of("data"))
                .getConfig("akka.io.dns.inet-address");
        assertThat(akka.getString("positive-ttl")).isEqualTo("never");
        assertThat(akka.getString("negative-ttl")).isEqualTo("never");
    }
}
