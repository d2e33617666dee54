package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.ClosedPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapAddressTest {
    @Test
    void severalAddressesAreSeparatedByCommas() {
        assertThat(BootstrapAddress.parse("a:1, [::1]:2"))
                .containsExactly(new BootstrapAddress("a", 1), new BootstrapAddress("[::1]", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "host", ":9092", "host:", "host:0", "host:65536", "host:x", "::1:9092", "a:1,"})
    void anythingButHostAndPortIsWrongUsage(String text) {
        assertThatThrownBy(() -> BootstrapAddress.parse(text))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(2))
                .hasMessageContaining("is not HOST:PORT");
    }

    @Test
    void theSettingMayHaveEveryFormThatKafkasClientsAccept() {
        assertThat(BootstrapAddress.join(BootstrapAddress.parseSetting("SASL_SSL://a:1 , [::1]:2,::1:3,")))
                .isEqualTo("a:1, [::1]:2, [::1]:3");
        assertThatThrownBy(() -> BootstrapAddress.parseSetting("a:1,b"))
                .hasMessageStartingWith("bootstrap.servers 'b' is not HOST:PORT");
    }

    @Test
    void oneReachableAddressIsEnough() throws IOException {
        try (var listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var addresses = List.of(
                    new BootstrapAddress("127.0.0.1", ClosedPort.find()),
                    new BootstrapAddress("127.0.0.1", listening.getLocalPort()));
            assertThatCode(() -> BootstrapAddress.requireReachable(addresses)).doesNotThrowAnyException();
        }
    }
}
