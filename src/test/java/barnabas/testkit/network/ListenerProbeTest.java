package barnabas.testkit.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.LocalBroker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerProbeTest {
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aBrokerIsSeenToComeAndGoAndGetsOneConnectionAtMost(boolean isLinux, int connections) throws IOException {
        InetSocketAddress address = LocalBroker.address(FreePorts.take(1).get(0));
        ListenerProbe probe = new ListenerProbe(address, isLinux);
        assertThat(probe.isListening()).isFalse();

        try (ServerSocket broker = new ServerSocket(address.getPort(), 10, address.getAddress())) {
            assertThat(probe.isListening()).isTrue();
            assertThat(probe.isListening()).isTrue();

            broker.setSoTimeout(100);
            for (int i = 0; i < connections; i++) {
                broker.accept().close();
            }
            assertThatThrownBy(broker::accept).isInstanceOf(SocketTimeoutException.class);
        }

        assertThat(probe.isListening()).isFalse();
    }
}
