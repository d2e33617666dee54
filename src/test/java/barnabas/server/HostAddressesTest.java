package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
    @Test
    void anAddressCountsAtOnceAndANameWhenItIsFound() throws Exception {
        Map<String, Integer> limits = Map.of("localhost", 3, "127.0.0.1", 9, "10.0.0.7", 0);
        CountDownLatch found = new CountDownLatch(1);

        try (HostAddresses addresses = new HostAddresses(limits.keySet(), found::countDown)) {
            assertThat(addresses.byAddress(limits)).containsEntry(InetAddress.ofLiteral("10.0.0.7"), 0);
            found.await();
            assertThat(addresses.byAddress(limits)).containsEntry(InetAddress.ofLiteral("127.0.0.1"), 3);
        }
    }
}
