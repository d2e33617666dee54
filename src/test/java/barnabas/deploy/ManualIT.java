package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows "Three secured brokers" in the manual to the letter, after the Debian package is installed. Each broker has
 * its own address, {@code /etc/barnabas} and {@code /var/lib/barnabas}. Then it makes the usual mistakes.
 */
@Tag("system")
class ManualIT {
    private static final String ADMIN =
            "export BARNABAS_CLIENT_CONFIG=certs/admin/client.properties BARNABAS_BOOTSTRAP=log-1.example.org:9092; ";

    private OverlaidMachine machine;

    /** The indented blocks of the section, in their order. */
    private static Deque<String> blocks() throws IOException {
        String section = Files.readString(Path.of("docs/operating/secure.md"))
                .split("## Three secured brokers\n", 2)[1]
                .split("\n## ", 2)[0];
        return Pattern.compile("(?m)(^ {4}.*\n)+")
                .matcher(section)
                .results()
                .map(block -> block.group().replaceAll("(?m)^ {4}", ""))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    private static String on(int broker, String script) {
        return "cd /home; unshare -m bash -e <<'END'\nmount --bind /srv/%1$d/etc /etc/barnabas; mount --bind /srv/%1$d/lib /var/lib/barnabas\n%2$s\nEND"
                .formatted(broker, script);
    }

    private static String of(int broker, String forTheFirst) {
        return forTheFirst
                .replace("broker-1", "broker-" + broker)
                .replace("id = 1", "id = " + broker)
                .replaceAll("host = \"log-1", "host = \"log-" + broker);
    }

    /** As the service does. The machine has no systemd. */
    private void start(int broker) throws Exception {
        machine.must(on(
                broker,
                "cd /var/lib/barnabas; JAVA_OPTS=-XX:TieredStopAtLevel=1 BARNABAS_ARCHIVE_CLASSES=no"
                        + " setpriv --reuid=barnabas --regid=barnabas --clear-groups barnabas start --config"
                        + " /etc/barnabas/node.conf >/srv/%1$d/log 2>&1 </dev/null & echo $! >/srv/%1$d/pid"
                                .formatted(broker)));
    }

    private void stop(int broker) throws Exception {
        machine.must(
                "p=$(cat /srv/$0/pid); kill -9 $p; while grep -qs 'State:.[^Z]' /proc/$p/status; do sleep 0.1; done",
                "" + broker);
    }

    private void awaitLog(int broker, String... said) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(machine.must("cat /srv/" + broker + "/log")).contains(said));
    }

    private String atHome(String script) throws Exception {
        return machine.must("set -e; cd /home; " + script);
    }

    private String failing(String script) throws Exception {
        OverlaidMachine.Ended ended = machine.run("cd /home; " + script);
        assertThat(ended.code()).as(ended.out()).isNotZero();
        return ended.out();
    }

    @Test
    @Timeout(600)
    void aNewOperatorGetsThreeSecuredBrokersAndEachMistakeIsNamed() throws Exception {
        try (OverlaidMachine overlaid = new OverlaidMachine()) {
            machine = overlaid;
            machine.must("JAVA_HOME=/nowhere dpkg --install " + Packages.DEBIAN);
            machine.must("set -e; for n in 1 2 3; do echo 127.0.0.1$n log-$n.example.org >>/etc/hosts; mkdir -p"
                    + " /srv/$n; cp -a /etc/barnabas /srv/$n/etc; cp -a /var/lib/barnabas /srv/$n/lib; done");
            Deque<String> page = blocks();
            atHome(page.remove());
            String keys = page.remove();
            String config = page.remove();
            for (int broker = 1; broker <= 3; broker++) {
                machine.must(on(
                        broker,
                        of(broker, keys) + "cat >/etc/barnabas/node.conf <<'FILE'\n" + of(broker, config) + "FILE"));
                start(broker);
            }
            IntStream.rangeClosed(1, 3).forEach(broker -> awaitLog(broker, "Barnabas started"));
            assertThat(atHome("printf 'correct horse\\r\\n' >password.txt\n" + page.remove()))
                    .contains("No problems found")
                    .doesNotContain("not checked");
            machine.must("cd /home; printf %s \"$0\" >anna.properties", page.remove());
            assertThat(atHome(page.remove())).contains("1 loaf");
            assertThat(atHome(page.remove())).contains("1 loaf");
            assertThat(page).isEmpty();

            mistakesOfClients();
            mistakesOfBrokers();
        }
    }

    private void mistakesOfClients() throws Exception {
        assertThat(failing("barnabas topic list -b log-1.example.org:9092")).contains("requires TLS");
        assertThat(failing(ADMIN + "barnabas topic list -b log-1.example.org:9093"))
                .contains("requires a password or token");
        assertThat(failing(ADMIN + "barnabas topic list -b 127.0.0.11:9092"))
                .contains("No subject alternative names matching IP address");
        assertThat(failing("sed s/horse/mule/ anna.properties >wrong; barnabas topic list --client-config wrong"))
                .contains("wrong password");
        assertThat(failing("barnabas topic create more --client-config anna.properties"))
                .contains("'anna' needs CREATE on the topic 'more'");
        String health = "BARNABAS_MANAGEMENT_HOST=log-1.example.org /usr/share/barnabas/bin/health";
        assertThat(failing(health)).contains("BARNABAS_TLS_CERTIFICATE");
        atHome("BARNABAS_TLS_CERTIFICATE=certs/broker-1/certificate.pem BARNABAS_TLS_KEY=certs/broker-1/key.pem "
                + health + " --alive");
    }

    private void mistakesOfBrokers() throws Exception {
        stop(2);
        stop(3);
        assertThat(failing(on(3, "barnabas cluster recover --config /etc/barnabas/node.conf --lost 1,2")))
                .contains("sudo -u barnabas barnabas cluster recover --config /etc/barnabas/node.conf --lost 1,2");
        machine.must("chmod 600 /srv/3/etc/tls/key.pem");
        start(3);
        awaitLog(3, "barnabas.tls.key", "closed to the user barnabas", "root:barnabas with the mode rw-------");

        atHome("barnabas certs --out other --brokers 'a, b, log-3.example.org'; install -m 644"
                + " other/ca.pem other/admin/*.pem /srv/3/etc/tls");
        start(3);
        awaitLog(
                3,
                "other brokers refuse the certificate",
                "not valid for the host 'log-3.example.org'",
                "log-1.example.org:8558 fails the handshake of TLS");
        stop(3);

        String asService = "setpriv --reuid=barnabas --regid=barnabas --clear-groups barnabas start --config"
                + " /etc/barnabas/node.conf";
        machine.must("sed /log-2/d /etc/hosts >/tmp/hosts; cat /tmp/hosts >/etc/hosts");
        OverlaidMachine.Ended withoutName = machine.run(on(2, asService));
        assertThat(withoutName.code()).as(withoutName.out()).isEqualTo(1);
        machine.must("echo 127.0.1.1 log-2.example.org >>/etc/hosts");
        start(2);
        awaitLog(2, "which /etc/hosts maps to 127.0.1.1", "cluster.bind-host");
    }
}
