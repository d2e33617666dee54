package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs the Debian package of this build with dpkg, and runs a broker from it. */
@Tag("system")
class DebianPackageIT {
    private static final String INSTALL = "dpkg --install " + Packages.DEBIAN;

    /** Without a Java that it could use, the package installs itself without preparing a fast start. */
    private static final String INSTALL_ONLY = "JAVA_HOME=/nowhere " + INSTALL;

    private static final Path SERVICE = Path.of("/usr/lib/systemd/system/barnabas.service");

    @Test
    void aBrokerRunsAsTheServiceDoesAndAnUpgradeLeavesItAlone() throws Exception {
        try (var machine = new OverlaidMachine()) {
            assertThat(machine.must(INSTALL)).contains("systemctl enable --now barnabas");
            assertThat(machine.must("stat -c '%A %U:%G %n' /etc/barnabas/* /var/lib/barnabas")
                            .lines())
                    .containsExactly(
                            "-rw------- root:root /etc/barnabas/environment",
                            "-rw-r--r-- root:root /etc/barnabas/logback.xml",
                            "-rw-r----- root:barnabas /etc/barnabas/node.conf",
                            "drwxr-x--- barnabas:barnabas /var/lib/barnabas");

            var broker = new ServiceOnMachine(machine, asTheServiceDoes(machine, SERVICE));
            assertThat(machine.must("barnabas topic create orders")).isEqualTo("Topic 'orders' was created.\n");

            machine.must("echo '# mine' >>/etc/barnabas/node.conf");
            machine.must(INSTALL_ONLY);
            assertThat(machine.must("tail -n 1 /etc/barnabas/node.conf")).isEqualTo("# mine\n");
            // The jars of a later version have other names. Commands use a copy with the present ones.
            machine.must("cp -r /usr/share/barnabas /opt/copy; cd /usr/share/barnabas/lib; for jar in *.jar; do"
                    + " cp $jar next-$jar; rm $jar; done");
            for (String codec : List.of("none", "snappy", "lz4", "zstd", "gzip")) {
                machine.must("echo $0 | /opt/copy/bin/barnabas produce orders -X compression.type=$0", codec);
            }
            assertThat(machine.must("/opt/copy/bin/barnabas consume orders --from beginning --exit-at-end"))
                    .isEqualTo("none\nsnappy\nlz4\nzstd\ngzip\n");
            for (String page : List.of("/", "/metrics", "/api/openapi.json", "/topics/orders/messages")) {
                machine.must(
                        "exec 3<>/dev/tcp/127.0.0.1/8558; printf 'GET %s HTTP/1.0\\r\\nHost:"
                                + " localhost\\r\\n\\r\\n' $0 >&3; head -n 1 <&3 | grep 200",
                        page);
            }
            assertThat(broker.stop()).as(broker.log()).isZero();
            assertThat(broker.log()).doesNotContain("ERROR", "Exception");
            String recover = "/opt/copy/bin/barnabas cluster recover --config /etc/barnabas/node.conf";
            assertThat(machine.run(recover).out()).contains("'/var/lib/barnabas/data'", "sudo -u barnabas");
            assertThat(machine.must("setpriv --reuid=barnabas --regid=barnabas --clear-groups " + recover))
                    .contains("Nothing was changed. Add --unsafe");
        }
    }

    @Test
    void removingKeepsTheConfigurationAndPurgingKeepsOnlyTheData() throws Exception {
        try (var machine = new OverlaidMachine()) {
            assertThat(machine.must(INSTALL_ONLY)).contains("brokers start more slowly");
            machine.must("echo '# mine' >>/etc/barnabas/node.conf; touch /var/lib/barnabas/records");

            machine.must("dpkg --remove barnabas");
            assertThat(machine.run("ls /usr/share/barnabas").code()).isNotZero();
            assertThat(machine.must("tail -n 1 /etc/barnabas/node.conf")).isEqualTo("# mine\n");

            assertThat(machine.must("dpkg --purge barnabas")).contains("rm -r /var/lib/barnabas");
            assertThat(machine.run("ls /etc/barnabas").code()).isNotZero();
            assertThat(machine.must("ls /var/lib/barnabas")).isEqualTo("records\n");
        }
    }

    /** Takes the steps of docs/operating/upgrade.md, and those back. */
    @Test
    void theFirstReleaseInstalledByHandAndThePackageContinueWithEachOthersData() throws Exception {
        Path first = Path.of("target/releases/6219a62").toAbsolutePath();
        assertThat(first).as("'mvn -Pfull package' builds it").isDirectory();
        try (var machine = new OverlaidMachine()) {
            machine.must("""
                    set -e
                    cp -rH "$0" /opt/barnabas
                    useradd --system --user-group --home-dir /var/lib/barnabas --shell /usr/sbin/nologin barnabas
                    install -D -m 0640 -g barnabas /opt/barnabas/conf/node.conf /etc/barnabas/node.conf
                    install -d -o barnabas -g barnabas /var/lib/barnabas
                    echo '# mine' >>/etc/barnabas/node.conf""", first.toString());
            String byHand = asTheServiceDoes(
                    machine, Path.of("deploy/systemd/barnabas.service").toAbsolutePath());

            var old = new ServiceOnMachine(machine, byHand);
            machine.must("echo 1 loaf | /opt/barnabas/bin/barnabas produce orders");
            assertThat(old.stop()).as(old.log()).isZero();

            machine.must(INSTALL_ONLY.replace("dpkg", "dpkg --force-confold"));
            assertThat(machine.must("tail -n 1 /etc/barnabas/node.conf")).isEqualTo("# mine\n");
            var packaged = new ServiceOnMachine(machine, asTheServiceDoes(machine, SERVICE));
            machine.must("echo 2 eggs | barnabas produce orders");
            assertThat(packaged.stop()).as(packaged.log()).isZero();

            var returned = new ServiceOnMachine(machine, byHand);
            // The script of this release does not yet turn off Java's warning about Akka.
            assertThat(
                            machine.must(
                                    "JAVA_OPTS+=' --sun-misc-unsafe-memory-access=allow' /opt/barnabas/bin/barnabas consume orders --from beginning --exit-at-end"))
                    .isEqualTo("1 loaf\n2 eggs\n");
            assertThat(returned.stop()).as(returned.log()).isZero();
        }
    }

    /** The service's command, with its user, folder and environment. */
    private static String asTheServiceDoes(OverlaidMachine machine, Path service) throws Exception {
        String unit = machine.must("cat \"$0\"", service.toString());
        String user = setting(unit, "User");
        return "cd " + setting(unit, "WorkingDirectory") + "; exec env " + setting(unit, "Environment")
                + " setpriv --reuid=" + user + " --regid=" + setting(unit, "Group")
                + " --clear-groups --no-new-privs " + setting(unit, "ExecStart");
    }

    private static String setting(String unit, String name) {
        Matcher found = Pattern.compile("(?m)^" + name + "=(.*)$").matcher(unit);
        assertThat(found.find()).as(name).isTrue();
        return found.group(1);
    }
}
