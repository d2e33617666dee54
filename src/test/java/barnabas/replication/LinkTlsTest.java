package barnabas.replication;

import static barnabas.replication.LinkedBroker.NOTHING;
import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.certs.Authority;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import barnabas.sockets.LoginTasks;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.CertificateFiles;
import barnabas.tls.LiveCertificates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between brokers with certificates. */
class LinkTlsTest {
    private static final String NAME = "barnabas-broker";

    @TempDir
    static Path dir;

    private static Authority authority;
    private static Path first;
    private static Path second;
    private static Path user;

    private final List<LinkedBroker> brokers = new ArrayList<>();
    private final List<Event> refusals = new CopyOnWriteArrayList<>();
    private final LogLines log = new LogLines();

    @BeforeAll
    static void create() throws IOException {
        authority = new Authority(dir.resolve("certs"));
        authority.create();
        first = authority.issueForBroker(1, List.of("127.0.0.1"), NAME);
        second = authority.issueForBroker(2, List.of("127.0.0.1"), NAME);
        user = authority.issueForUser("alice");
    }

    @AfterEach
    void stop() {
        brokers.forEach(LinkedBroker::close);
        log.close();
    }

    private LinkedBroker broker(BrokerId id, Path certificate) {
        CertificateFiles files = new CertificateFiles(
                certificate.resolve("certificate.pem"),
                certificate.resolve("key.pem"),
                "",
                authority.certificate(),
                "");
        BrokerCertificates certificates = new BrokerCertificates(LiveCertificates.read(files), NAME);
        LinkedBroker broker =
                new LinkedBroker(id, settings -> LinkedBroker.patient(settings).with(certificates, refusals::add));
        brokers.add(broker);
        return broker;
    }

    @Test
    void messagesAndBatchesArriveOverTls() {
        LinkedBroker one = broker(ONE, first);
        LinkedBroker two = broker(TWO, second);
        TestMember leader = one.member(1, TWO);
        TestMember follower = two.member(1, ONE);
        one.knows(two);
        leader.link.announceLeader(1);
        await().until(() -> follower.link.announcedEpoch(ONE) == 1);
        for (int i = 0; i < 50; i++) {
            leader.link.send(one.append(two, i), ByteBuffer.allocate(300_000));
        }
        leader.link.send(one.newerEpoch(two, 1), NOTHING);
        await().until(() -> follower.got.size() == 51);
        assertThat(follower.got.subList(0, 50)).allMatch(got -> got.records().remaining() == 300_000);
    }

    @Test
    void requestsAreAnsweredOverTls() throws Exception {
        LinkedBroker one = broker(ONE, first);
        LinkedBroker two = broker(TWO, second);
        two.links.registerHandler((byte) 1, CompletableFuture::completedFuture);
        one.knows(two);
        await().until(() -> one.connectedTo(two));
        ByteBuffer body = ByteBuffer.allocate(ReplicationLinks.REQUEST_MAX).putInt(0, 42);
        assertThat(one.links
                        .ask(TWO, (byte) 1, body, Duration.ofSeconds(10))
                        .toCompletableFuture()
                        .get())
                .isEqualTo(body);
    }

    @Test
    void aLinkDoesNotWaitForTheLoginsOfClients() {
        CompletableFuture<Void> logins = new CompletableFuture<>();
        try {
            for (int i = 0; i < LoginTasks.POOL.getMaximumPoolSize(); i++) {
                LoginTasks.POOL.execute(logins::join);
            }
            LinkedBroker one = broker(ONE, first);
            LinkedBroker two = broker(TWO, second);

            one.knows(two);

            await().until(() -> one.connectedTo(two));
        } finally {
            logins.complete(null);
        }
    }

    private void requireRefusal(LinkedBroker one, LinkedBroker two, String reason) {
        one.member(0, TWO).link.announceLeader(1);
        one.knows(two);
        await().untilAsserted(() -> assertThat(log.lines()).anyMatch(line -> line.contains(reason)));
        assertThat(two.links.leader(LinkedBroker.partition(0))).isEmpty();
    }

    private void awaitEvent(String reason) {
        await().untilAsserted(() -> assertThat(refusals).anySatisfy(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.LOGIN_FAILED);
            assertThat(event.cause()).contains(reason);
        }));
    }

    @Test
    void aUserCannotPretendToBeABroker() {
        requireRefusal(broker(ONE, first), broker(TWO, user), "its certificate is not that of broker-id=2");
        awaitEvent("its certificate is not that of broker-id=2");
    }

    @Test
    void aBrokerCannotPretendToBeAnother() {
        requireRefusal(broker(ONE, first), broker(TWO, first), "its certificate is not that of broker-id=2");
    }

    @Test
    void aBrokerWithoutTlsIsRefused() {
        LinkedBroker plain = new LinkedBroker(TWO);
        brokers.add(plain);
        requireRefusal(broker(ONE, first), plain, "TLS");
    }
}
