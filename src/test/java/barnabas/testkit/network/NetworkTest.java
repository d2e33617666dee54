package barnabas.testkit.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Broker 2 is a server in this test. Broker 1 or a client is the process of this test. */
class NetworkTest {
    private final Network network = new Network();
    private final List<Integer> ports = FreePorts.take(2);
    private int dialer = 1;
    private ServerSocket server;
    private Socket near;
    private Socket far;

    @BeforeEach
    void start() throws IOException {
        listen();
        network.proxy(new Way(1, 2, Channel.LINK), ports.get(0), ports.get(1));
        network.proxy(new Way(Way.CLIENTS, 2, Channel.LINK), ports.get(0), ports.get(1));
        network.updateRefusals();
    }

    private void listen() throws IOException {
        server = new ServerSocket(ports.get(1), 10, InetAddress.getLoopbackAddress());
    }

    private void dial() throws IOException {
        near = new Socket(Network.addressFor(dialer), ports.get(0));
        near.setSoTimeout(100);
    }

    private void connect() throws IOException {
        dial();
        far = server.accept();
        far.setSoTimeout(100);
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        server.close();
        for (Socket socket : new Socket[] {near, far}) {
            if (socket != null) {
                socket.close();
            }
        }
    }

    private static void assertArrives(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(7);
        to.setSoTimeout(10_000);
        assertThat(to.getInputStream().read()).isEqualTo(7);
        to.setSoTimeout(100);
    }

    private static void assertHeld(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(8);
        assertThatThrownBy(() -> to.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void dataArrivesInBothDirections() throws IOException {
        connect();
        assertArrives(near, far);
        assertArrives(far, near);
    }

    @Test
    void heldDataArrivesAfterTheFault() throws IOException {
        connect();
        network.holdBoth(1, 2, Channel.LINK);
        assertHeld(near, far);
        assertHeld(far, near);
        network.heal();
        far.setSoTimeout(10_000);
        assertThat(far.getInputStream().read()).isEqualTo(8);
        assertArrives(near, far);
    }

    @Test
    void oneDirectionCanBeHeld() throws IOException {
        connect();
        network.hold(2, 1, Channel.LINK);
        assertHeld(far, near);
        assertArrives(near, far);
    }

    @Test
    void otherBrokersAndChannelsAreNotHeld() throws IOException {
        connect();
        network.holdBoth(1, 2, Channel.KAFKA, Channel.CLUSTER);
        network.holdBoth(3, 2, Channel.LINK);
        network.holdBoth(Way.CLIENTS, 2, Channel.LINK);
        assertArrives(near, far);
        assertArrives(far, near);
    }

    @Test
    void theAddressShowsWhoHasConnected() throws IOException {
        dialer = Way.CLIENTS;
        connect();
        network.hold(Way.CLIENTS, 2, Channel.LINK);
        assertHeld(near, far);
    }

    @Test
    void newConnectionsCanBeHeldWhileOpenOnesWork() throws IOException {
        connect();
        network.holdNewConnections(1, 2, Channel.LINK);
        assertArrives(near, far);
        near.close();
        far.close();

        dial();
        server.setSoTimeout(100);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        network.releaseNewConnections();
        server.setSoTimeout(10_000);
        far = server.accept();
        assertArrives(near, far);
    }

    @Test
    void aNewConnectionWaitsUntilTheFaultIsOver() throws IOException {
        network.hold(1, 2, Channel.LINK);
        dial();
        server.setSoTimeout(100);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        network.heal();
        server.setSoTimeout(10_000);
        far = server.accept();
        assertArrives(near, far);
    }

    @Test
    void delayedDataArrivesLater() throws IOException {
        connect();
        network.delay(1, 2, Duration.ofMillis(300), Channel.LINK);
        assertHeld(near, far);
        far.setSoTimeout(10_000);
        assertThat(far.getInputStream().read()).isEqualTo(8);
    }

    /** With one delay for each 64 KiB, this would take 38 s. */
    @Test
    @Timeout(15)
    void aDelayDoesNotAddUpOverALargeTransfer() throws Exception {
        connect();
        network.delay(1, 2, Duration.ofMillis(300), Channel.LINK);
        byte[] sent = new byte[8 << 20];
        new Random(1).nextBytes(sent);
        far.setSoTimeout(10_000);
        FutureTask<byte[]> received =
                new FutureTask<>(() -> far.getInputStream().readNBytes(sent.length));
        new Thread(received, "receiver").start();

        near.getOutputStream().write(sent);

        assertThat(received.get()).isEqualTo(sent);
    }

    @Test
    void aResetEndsBothSidesAndNewConnectionsAreAllowed() throws IOException {
        connect();
        network.reset(2, 1, Channel.LINK);
        near.setSoTimeout(10_000);
        far.setSoTimeout(10_000);
        assertThatThrownBy(() -> near.getInputStream().read()).isInstanceOf(SocketException.class);
        assertThatThrownBy(() -> far.getInputStream().read()).isInstanceOf(SocketException.class);
        connect();
        assertArrives(near, far);
    }

    @Test
    void theOtherDirectionStaysOpenAfterTheEndOfAStream() throws IOException {
        connect();
        near.shutdownOutput();
        far.setSoTimeout(10_000);
        assertThat(far.getInputStream().read()).isEqualTo(-1);
        assertArrives(far, near);
    }

    @Test
    void theProxyRefusesConnectionsWhileTheBrokerDoesNotListen() throws IOException {
        connect();
        server.close();
        far.close();
        near.setSoTimeout(10_000);
        assertThat(near.getInputStream().read()).isEqualTo(-1);
        assertThatThrownBy(this::dial).isInstanceOf(ConnectException.class);
        listen();
        await("the proxy listens again")
                .atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(5))
                .ignoreExceptions()
                .until(() -> {
                    connect();
                    return true;
                });
        assertArrives(near, far);
    }

    @Test
    void aHeldConnectionIsNotRefusedEvenIfTheBrokerDoesNotListen() throws IOException {
        connect();
        network.holdBoth(1, 2, Channel.LINK);
        server.close();
        far.close();
        network.updateRefusals();
        assertThatThrownBy(() -> near.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        dial();
        network.heal();
        network.updateRefusals();
        assertThatThrownBy(this::dial).isInstanceOf(ConnectException.class);
    }
}
