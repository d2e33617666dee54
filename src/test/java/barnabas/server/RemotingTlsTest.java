package barnabas.server;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.remote.BoundAddressesExtension;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.testkit.TestProbe;
import barnabas.cli.certs.Authority;
import barnabas.cluster.ClusterPort;
import barnabas.events.Event;
import barnabas.it.Certificates;
import barnabas.server.config.AkkaSettings;
import barnabas.testkit.process.FreePorts;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.CertificateFiles;
import barnabas.tls.LiveCertificates;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.duration.FiniteDuration;

/** Members of an Akka cluster with TLS, which connect to each other as brokers do. */
class RemotingTlsTest {
    private static final String NAME = "barnabas-broker";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private static Path dir;

    private static BrokerCertificates ofOne;
    private static BrokerCertificates ofTwo;

    private final List<ActorSystem> systems = new ArrayList<>();
    private final List<Event> refusals = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void create() throws IOException {
        Authority authority = new Authority(dir.resolve("certs"));
        authority.create();
        ofOne = certificates(authority, 1, authority);
        ofTwo = certificates(authority, 2, authority);
    }

    private static BrokerCertificates certificates(Authority authority, int id, Authority trusted) throws IOException {
        Path folder = authority.issueForBroker(id, List.of("127.0.0.1"), NAME);
        CertificateFiles files = new CertificateFiles(
                folder.resolve("certificate.pem"), folder.resolve("key.pem"), "", trusted.certificate(), "");
        return new BrokerCertificates(LiveCertificates.read(files), NAME);
    }

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(30, SECONDS)
                .join());
    }

    private Cluster member(int id, BrokerCertificates certificates) throws Exception {
        int port = FreePorts.take(1).get(0);
        Config config = ConfigFactory.parseString("""
                        akka.remote.artery {
                          transport = tls-tcp
                          canonical { hostname = "127.0.0.1", port = %d }
                          bind.port = 0
                          large-message-destinations = ["/system/large*"]
                          advanced { shutdown-flush-timeout = 10ms, death-watch-notification-flush-timeout = off }
                        }
                        akka.cluster { roles = [broker-%d], downing-provider-class = "" }
                        akka.coordinated-shutdown.default-phase-timeout = 10ms
                        akka.coordinated-shutdown.phases.cluster-exiting.timeout = 10ms
                        akka.actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 2
                        """.formatted(port, id))
                .withFallback(ConfigFactory.load().getConfig("barnabas").withOnlyPath("akka"))
                .withFallback(ConfigFactory.defaultReference());
        ActorSystem system = ActorSystem.create(
                AkkaSettings.SYSTEM,
                ActorSystemSetup.create(
                        BootstrapSetup.create(config),
                        SSLEngineProviderSetup.create(any -> new RemotingTls(certificates))));
        systems.add(system);
        ClusterPort.start(system, new ClusterPort.Settings("127.0.0.1", port, TIMEOUT, certificates, refusals::add))
                .toCompletableFuture()
                .get(30, SECONDS);
        return Cluster.get(system);
    }

    private static List<Address> members(Cluster cluster) {
        List<Address> addresses = new ArrayList<>();
        for (Member member : cluster.state().getMembers()) {
            addresses.add(member.address());
        }
        return addresses;
    }

    private static void join(Cluster joining, Cluster first) {
        first.join(first.selfAddress());
        await().atMost(TIMEOUT).until(() -> !members(first).isEmpty());
        joining.join(first.selfAddress());
    }

    private void awaitRefusalOf(int id) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(refusals)
                        .anyMatch(
                                event -> event.toString().contains("its certificate is not that of broker-id=" + id)));
    }

    @Test
    void brokersWithTheirOwnCertificatesFormAClusterAndExchangeLargeMessages() throws Exception {
        Cluster one = member(1, ofOne);
        Cluster two = member(2, ofTwo);
        join(two, one);
        await().atMost(TIMEOUT).until(() -> members(two).size() == 2);

        TestProbe receiver = TestProbe.apply("large", one.system());
        byte[] message = new byte[2_000_000];
        new Random(1).nextBytes(message);
        ActorRef remote = two.system()
                .actorSelection(receiver.ref().path().toStringWithAddress(one.selfAddress()))
                .resolveOne(TIMEOUT)
                .toCompletableFuture()
                .get();
        for (int i = 0; i < 5; i++) {
            remote.tell(message, ActorRef.noSender());
        }
        for (int i = 0; i < 5; i++) {
            assertThat(receiver.expectMsgClass(FiniteDuration.create(30, SECONDS), byte[].class))
                    .isEqualTo(message);
        }
        assertThat(refusals).isEmpty();
    }

    @Test
    void aBrokerNeedNotTrustTheCaOfItsOwnCertificate() throws Exception {
        Authority east = new Authority(dir.resolve("east"));
        Authority west = new Authority(dir.resolve("west"));
        east.create();
        west.create();
        Cluster two = member(2, certificates(west, 2, east));
        join(two, member(1, certificates(east, 1, west)));
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(members(two)).hasSize(2));
    }

    @Test
    void aBrokerCannotJoinWithTheCertificateOfAnother() throws Exception {
        Cluster one = member(1, ofOne);
        join(member(3, ofTwo), one);
        awaitRefusalOf(3);
        assertThat(members(one)).containsExactly(one.selfAddress());
    }

    @Test
    void aBrokerDoesNotJoinOneWithTheCertificateOfAnother() throws Exception {
        Cluster one = member(1, ofOne);
        join(one, member(3, ofTwo));
        awaitRefusalOf(3);
        assertThat(members(one)).isEmpty();
    }

    @Test
    void aBrokerCannotSendInTheNameOfAMember() throws Exception {
        Cluster one = member(1, ofOne);
        one.join(one.selfAddress());
        await().atMost(TIMEOUT).until(() -> !members(one).isEmpty());
        requireClosedAfterAFrameOfTwo(one.selfAddress(), one.selfUniqueAddress().longUid());
        awaitRefusalOf(1);

        // Nor can it go round the check, through the port behind it.
        Address akkas = BoundAddressesExtension.get(one.system())
                .boundAddresses()
                .head()
                ._2()
                .head();
        requireClosedAfterAFrameOfTwo(akkas, one.selfUniqueAddress().longUid());
    }

    private static void requireClosedAfterAFrameOfTwo(Address to, long senderUid) throws IOException {
        Path two = dir.resolve("certs/broker-2");
        Path both = Files.writeString(
                dir.resolve("both.pem"),
                Files.readString(two.resolve("key.pem")) + Files.readString(two.resolve("certificate.pem")));
        Path settings = Files.write(
                dir.resolve("two.properties"),
                List.of(
                        "ssl.keystore.type=PEM",
                        "ssl.keystore.location=" + both,
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + dir.resolve("certs/ca.pem")));
        ByteBuffer frame = ByteBuffer.allocate(5 + 4 + 34).order(ByteOrder.LITTLE_ENDIAN);
        frame.put("AKKA\2".getBytes(StandardCharsets.US_ASCII))
                .putInt(34)
                .putInt(0)
                .putLong(senderUid);
        try (Socket socket = Certificates.client(settings)
                .getSocketFactory()
                .createSocket("127.0.0.1", to.getPort().orElseThrow())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(frame.array());
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException | SSLException reset) {
            // Closed as well.
        }
    }
}
