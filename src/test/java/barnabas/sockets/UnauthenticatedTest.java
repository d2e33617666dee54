package barnabas.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnauthenticatedTest {
    private final Unauthenticated port = new Unauthenticated("test", 8);
    private final List<String> closed = new ArrayList<>();

    private Unauthenticated.Entry add(int address, String name) throws UnknownHostException {
        return port.add(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) address}), () -> closed.add(name));
    }

    @Test
    void anAddressAtItsLimitLosesItsOwnOldestConnection() throws Exception {
        add(2, "other");
        for (int i = 0; i < 6; i++) {
            add(1, "own-" + i);
        }
        assertThat(closed).containsExactly("own-0", "own-1");
    }

    @Test
    void aPortAtItsLimitLosesItsOldestConnection() throws Exception {
        for (int i = 0; i < 10; i++) {
            add(i, "from-" + i);
        }
        assertThat(closed).containsExactly("from-0", "from-1");
    }

    @Test
    void silentConnectionsDoNotDisplaceOneThatIsAuthenticating() throws Exception {
        add(1, "client").onReceived();
        for (int i = 0; i < 100; i++) {
            add(1, "silent");
            add(2 + i, "silent");
        }
        assertThat(closed).hasSize(201 - 8).containsOnly("silent");
    }

    @Test
    void connectionsThatSendAByteDoNotDisplaceOneThatHasJustArrived() throws Exception {
        add(1, "client");
        for (int i = 0; i < 100; i++) {
            add(1, "talking").onReceived();
        }
        assertThat(closed).hasSize(101 - 4).containsOnly("talking");
    }

    @Test
    void aConnectionThatWasRemovedNeitherCountsNorIsClosed() throws Exception {
        for (int i = 0; i < 100; i++) {
            Unauthenticated.Entry client = add(1, "client");
            client.remove();
            client.onReceived();
        }
        for (int i = 0; i < 5; i++) {
            add(1, "silent-" + i);
        }
        assertThat(closed).containsExactly("silent-0");
    }
}
