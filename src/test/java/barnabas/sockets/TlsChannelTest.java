package barnabas.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.it.Certificates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class TlsChannelTest {
    @TempDir
    static Path dir;

    private static SSLContext ofServer;
    private static SSLContext ofClient;

    private final AtomicInteger reports = new AtomicInteger();
    private final Random random = new Random(7);
    private final MemoryChannel[] channels = MemoryChannel.pair(random);
    private SSLEngine serverEngine;
    private SSLEngine clientEngine;
    private TlsChannel server;
    private TlsChannel client;

    @BeforeAll
    static void createCertificate() throws Exception {
        Certificates certificates = new Certificates(dir);
        ofServer = Certificates.serving(certificates.key("broker", "IP:127.0.0.1"));
        ofClient = certificates.context("broker");
    }

    private void connect(String protocol) throws IOException {
        connect(protocol, false);
    }

    private void connect(String protocol, boolean needsCertificate) throws IOException {
        serverEngine = ofServer.createSSLEngine();
        serverEngine.setUseClientMode(false);
        serverEngine.setNeedClientAuth(needsCertificate);
        clientEngine = ofClient.createSSLEngine();
        clientEngine.setUseClientMode(true);
        clientEngine.setEnabledProtocols(new String[] {protocol});
        server = new TlsChannel(channels[0], serverEngine, LoginTasks.POOL, reports::incrementAndGet, failure -> {});
        client = new TlsChannel(channels[1], clientEngine, LoginTasks.POOL, () -> {}, failure -> {});
    }

    /** Sends bytes in pieces of random size. Fails if the other end does not read exactly these bytes. */
    private void send(TlsChannel from, TlsChannel to, int bytes) throws IOException {
        byte[] sent = new byte[bytes];
        random.nextBytes(sent);
        byte[] read = new byte[bytes];
        ByteBuffer left = ByteBuffer.wrap(sent);
        ByteBuffer into = ByteBuffer.wrap(read);
        while (into.hasRemaining() || left.hasRemaining()) {
            requireTime();
            int offered = Math.min(left.remaining(), 1 + random.nextInt(300_000));
            int half = offered / 2;
            ByteBuffer[] parts = {left.slice(left.position(), half), left.slice(left.position() + half, offered - half)
            };
            left.position(left.position() + (int) from.write(parts));
            from.read(ByteBuffer.allocate(10)); // the handshake and changed keys need both directions
            into.limit(Math.min(bytes, into.position() + 1 + random.nextInt(200_000)));
            to.read(into);
            into.limit(bytes);
        }
        assertThat(read).isEqualTo(sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void bytesArriveUnchangedHoweverLittleTheSocketTakes(String protocol) throws IOException {
        connect(protocol);
        send(client, server, 3_000_000);
        channels[0].slow(70_000);
        channels[1].slow(50_000);
        send(server, client, 3_000_000);
        send(client, server, 3_000_000);
        channels[0].slow(20);
        send(server, client, 20_000);
        assertThat(serverEngine.getSession().getProtocol()).isEqualTo(protocol);
    }

    /** The socket reports only what is still in it. */
    @Test
    void whatHasLeftTheSocketButWasNotReadIsReported() throws IOException {
        connect("TLSv1.3");
        send(client, server, 1);
        client.write(ByteBuffer.allocate(100));
        assertThat(server.read(ByteBuffer.allocate(60))).isEqualTo(60);
        int before = reports.get();
        server.awaitReadable();
        assertThat(reports).hasValue(before + 1);
        assertThat(server.read(ByteBuffer.allocate(60))).isEqualTo(40);
        server.awaitReadable();
        assertThat(reports).hasValue(before + 1);
    }

    @Test
    void theEndOfTheOtherSideIsTheEndOfTheStream() throws IOException {
        connect("TLSv1.3");
        send(client, server, 1);
        client.write(ByteBuffer.allocate(100));
        client.closeOutput();
        assertThat(server.read(ByteBuffer.allocate(200))).isEqualTo(100);
        assertThat(server.read(ByteBuffer.allocate(200))).isEqualTo(-1);
    }

    /** A consumer that closes while it waits for records still gets a response. It is no failure that nobody reads it. */
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aResponseToAClientThatHasClosedIsTaken(String protocol) throws IOException {
        connect(protocol);
        send(client, server, 1);
        client.closeOutput();
        assertThat(server.read(ByteBuffer.allocate(200))).isEqualTo(-1);
        ByteBuffer response = ByteBuffer.allocate(500_000);
        while (response.hasRemaining()) {
            requireTime();
            server.write(response);
            client.read(ByteBuffer.allocate(100));
        }
    }

    /** JUnit interrupts a test that takes too long. */
    private static void requireTime() {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("no end in sight");
        }
    }

    private void readUntilItFails(TlsChannel channel) throws IOException {
        while (channel.read(ByteBuffer.allocate(100)) >= 0) {
            requireTime();
            (channel.equals(server) ? client : server).read(ByteBuffer.allocate(100));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aClientWithoutTheRequiredCertificateLearnsTheReason(String protocol) throws IOException {
        connect(protocol, true);
        assertThatThrownBy(() -> readUntilItFails(server)).isInstanceOf(SSLException.class);
        server.closeOutput();
        assertThatThrownBy(() -> readUntilItFails(client))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("alert");
        assertThat(server.read(ByteBuffer.allocate(10))).isLessThanOrEqualTo(0);
    }

    @Test
    void aClientThatSpeaksNoTlsIsRefused() throws IOException {
        connect("TLSv1.3");
        channels[1].write(ByteBuffer.wrap(new byte[] {0, 0, 0, 20, 0, 18, 0, 3, 0, 0, 0, 1, 0, 3, 'a', 'b', 'c'}));
        assertThatThrownBy(() -> server.read(ByteBuffer.allocate(100)))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("plaintext");
    }

    /** A reader may miss the first report, because it ignores errors in the middle of a request. */
    @Test
    void aFailureIsReportedUntilTheOutputIsClosed() throws IOException {
        connect("TLSv1.3");
        send(client, server, 1);
        channels[1].write(ByteBuffer.wrap(
                new byte[] {23, 3, 3, 0, 20, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20}));
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> server.read(ByteBuffer.allocate(100))).isInstanceOf(SSLException.class);
            int before = reports.get();
            server.awaitReadable();
            assertThat(reports).hasValue(before + 1);
        }
        server.closeOutput();
        assertThat(server.read(ByteBuffer.allocate(100))).isZero();
    }

    @Test
    void aClientCannotRepeatTheHandshake() throws IOException {
        connect("TLSv1.2");
        send(client, server, 1);
        clientEngine.beginHandshake();
        assertThatThrownBy(() -> readUntilItFails(server))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("handshake");
    }

    @Test
    void theBytesOfAHandshakeAreHeldUntilItEnds() throws IOException {
        connect("TLSv1.3");
        client.read(ByteBuffer.allocate(10)); // sends the first message
        server.read(ByteBuffer.allocate(10));
        assertThat(server.isEstablished()).isFalse();
        assertThat(server.heldBytes()).isBetween(100, 2000);
        send(client, server, 1);
        assertThat(server.isEstablished()).isTrue();
        assertThat(server.heldBytes()).isZero();
    }

    @Test
    void aClientThatOnlyChangesItsKeysIsRefused() throws IOException {
        connect("TLSv1.3");
        send(client, server, 1);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        clientEngine.beginHandshake();
                        client.read(ByteBuffer.allocate(10));
                        server.read(ByteBuffer.allocate(10));
                    }
                })
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("without data");
    }

    @Test
    void aHandshakeEndsIfTooManyOthersWait() throws IOException {
        connect("TLSv1.3");
        Executor full = task -> {
            throw new RejectedExecutionException();
        };
        server = new TlsChannel(channels[0], serverEngine, full, () -> {}, failure -> {});

        assertThatThrownBy(() -> send(client, server, 1)).hasMessageContaining("too many clients connect");
    }
}
