package barnabas.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    /** Otherwise two brokers that start one after the other would sometimes get the same port. */
    @Test
    void noPortIsGivenTwiceEvenIfItIsNotUsedYet() {
        Set<Integer> given = new HashSet<>();
        for (int broker = 0; broker < 50; broker++) {
            for (int port : FreePorts.take(4)) {
                assertThat(given.add(port)).as("port=%s is new", port).isTrue();
            }
        }
    }

    @Test
    void aGivenPortIsReservedInAllTestProcessesOfThisMachine() {
        int port = FreePorts.take(1).get(0);
        assertThatThrownBy(() -> new DatagramSocket(port, InetAddress.getLoopbackAddress()))
                .isInstanceOf(BindException.class);
    }

    /** Otherwise a suite with a cluster for each test would run out of ports. */
    @Test
    void releasedPortsAreGivenAgain() {
        Set<Integer> given = new HashSet<>();
        for (int cluster = 0; cluster < 600; cluster++) {
            List<Integer> ports = FreePorts.take(20);
            given.addAll(ports);
            FreePorts.release(ports);
        }
        assertThat(given).hasSizeLessThan(600 * 20);
    }
}
