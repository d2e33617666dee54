package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class HandshakeLimitTest {
    private final HandshakeLimit limit = new HandshakeLimit();

    private int handshakes(InetAddress from, long nowMs) {
        int count = 0;
        while (limit.allows(from, nowMs)) {
            limit.count(from, nowMs);
            count++;
        }
        return count;
    }

    @Test
    void afterManyHandshakesAnAddressGetsFourASecondAndOthersAreNotAffected() throws Exception {
        InetAddress busy = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});

        assertThat(handshakes(busy, -5000)).isEqualTo(HandshakeLimit.AT_ONCE);
        assertThat(handshakes(busy, -4000)).isEqualTo(4);
        assertThat(handshakes(InetAddress.getLoopbackAddress(), -4000)).isEqualTo(HandshakeLimit.AT_ONCE);
        assertThat(handshakes(busy, 60_000)).isEqualTo(HandshakeLimit.AT_ONCE);
    }
}
