package barnabas.replication;

import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.THREE;
import static barnabas.replication.LinkedBroker.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.model.BrokerId;
import barnabas.sockets.SilentConnections;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Rule F6: if the other side is not a broker of this cluster, or not the expected one, its connection is closed with
 * one log line.
 */
class UnknownPeerTest {
    private final LogLines log = new LogLines();
    private LinkedBroker one;

    @BeforeEach
    void start() {
        one = new LinkedBroker(ONE);
    }

    @AfterEach
    void stop() {
        one.close();
        log.close();
    }

    @Test
    void invalidBytesCloseTheConnectionWithOneLogLine() throws IOException {
        for (int i = 0; i < 3; i++) {
            assertThat(answer("GET / HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(StandardCharsets.US_ASCII)))
                    .isEmpty();
        }
        assertThat(log.lines()).singleElement().asString().contains("127.0.0.1", "limit=1024");
    }

    @Test
    void anotherProtocolVersionClosesTheConnectionWithOneLogLine() throws IOException {
        ByteBuffer encoded = FrameCodec.encode(hello(TWO, 1));
        encoded.putShort(FrameCodec.HEAD_BYTES + Integer.BYTES, (short) 9);
        byte[] hello = new byte[encoded.remaining()];
        encoded.get(hello);
        assertThat(answer(hello)).isEmpty();
        assertThat(log.lines()).singleElement().asString().contains("protocol version=9 is not supported, supported=1");
    }

    @Test
    void anIncompleteFirstFrameCausesOneLogLine() throws IOException {
        byte[] hello = new byte[20];
        FrameCodec.encode(hello(TWO, 1)).get(hello);
        try (Socket socket = connected()) {
            socket.getOutputStream().write(hello);
        }
        await().untilAsserted(
                        () -> assertThat(log.lines()).singleElement().asString().contains("had introduced itself"));
    }

    @Test
    void aSilentConnectionIsClosedWithoutALogLine() throws IOException {
        assertThat(answer(new byte[0])).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void silentConnectionsDoNotLockABrokerOut() throws IOException {
        try (SilentConnections silent =
                        new SilentConnections().open(one.links.address().getPort(), 1100);
                Socket socket = connected()) {
            open(socket, hello(TWO, 1));
            await().until(() -> one.links.contacts().containsKey(TWO));
            assertThat(silent.stillOpen()).isLessThan(1024);
        }
    }

    @Test
    void anImpossibleLengthEndsASession() throws IOException {
        try (Socket socket = connected()) {
            open(socket, hello(TWO, 1));
            await().until(() -> one.links.contacts().containsKey(TWO));
            ByteBuffer head = ByteBuffer.allocate(FrameCodec.HEAD_BYTES);
            FrameCodec.putHead(head, 0, Integer.MAX_VALUE, (byte) 9);
            socket.getOutputStream().write(head.array());
            readUntilClosed(socket);
        }
        assertThat(log.lines()).singleElement().asString().contains("bytes=2147483647", "limit=262144");
    }

    @Test
    void aBrokerOfAnotherClusterIsRefused() {
        try (LinkedBroker two =
                new LinkedBroker(TWO, settings -> LinkedBroker.settings(TWO, 0, Optional.of("another")))) {
            one.knows(two);
            await().until(() -> log.lines().size() == 2);
            assertThat(log.lines())
                    .anySatisfy(
                            line -> assertThat(line)
                                    .contains(
                                            "broker-id=2 belongs to cluster-id=another, this broker belongs to cluster-id=cluster"))
                    .anySatisfy(
                            line -> assertThat(line)
                                    .contains(
                                            "broker-id=1 belongs to cluster-id=cluster, this broker belongs to cluster-id=another"));
            assertThat(one.links.contacts()).isEmpty();
            assertThat(two.links.contacts()).isEmpty();
        }
    }

    @Test
    void aBrokerWhoseClusterDoesNotExistYetIsAccepted() {
        try (LinkedBroker two = new LinkedBroker(TWO, settings -> LinkedBroker.settings(TWO, 0, Optional.empty()))) {
            one.knows(two);
            await().until(() -> one.connectedTo(two) && two.connectedTo(one));
        }
    }

    @Test
    void aBrokerWithTheSameIdIsRefused() throws IOException {
        assertThat(answer(FrameCodec.encode(hello(ONE, 1)).array())).isEmpty();
        assertThat(log.lines()).singleElement().asString().contains("broker-id=1 is also the id of this broker");
    }

    @Test
    void ofTwoBrokersWithTheSameIdTheFirstOneStaysConnected() throws IOException {
        try (Socket first = connected();
                Socket second = connected()) {
            open(first, hello(TWO, 5));
            await().until(() -> one.links.contacts().containsKey(TWO));
            open(second, hello(TWO, 6));
            assertThat(readUntilClosed(second)).isEmpty();
            assertThat(log.lines()).singleElement().asString().contains("incarnation=5", "incarnation=6");
            assertThat(one.links.contacts().get(TWO).connected()).isTrue();
        }
    }

    @Test
    void anUnexpectedBrokerAtAKnownAddressIsRefused() {
        try (LinkedBroker three = new LinkedBroker(THREE)) {
            one.links.setPeerAddress(TWO, three.address());
            await().until(() -> !log.lines().isEmpty());
            assertThat(log.lines().get(0)).contains("broker-id=2", "broker-id=3 answers at");
            assertThat(one.links.contacts()).isEmpty();
        }
    }

    private static Frame.Hello hello(BrokerId broker, long incarnation) {
        return new Frame.Hello(Optional.of("cluster"), broker, new UUID(1, incarnation), incarnation, 1 << 20);
    }

    /** Sends both frames in one write: a broker that refuses the first one may reset the connection before a second. */
    private static void open(Socket socket, Frame.Hello hello) throws IOException {
        ByteBuffer first = FrameCodec.encode(hello);
        ByteBuffer second = FrameCodec.encode(new Frame.LeaderList(List.of(), true));
        ByteBuffer both = ByteBuffer.allocate(first.remaining() + second.remaining());
        socket.getOutputStream().write(both.put(first).put(second).array());
    }

    private Socket connected() throws IOException {
        Socket socket = new Socket(one.address().getAddress(), one.address().getPort());
        socket.setSoTimeout(5000);
        return socket;
    }

    /** Sends bytes, and returns everything that arrives until the connection is closed. */
    private byte[] answer(byte[] said) throws IOException {
        try (Socket socket = connected()) {
            socket.getOutputStream().write(said);
            return readUntilClosed(socket);
        }
    }

    private static byte[] readUntilClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            return new byte[0];
        }
    }
}
