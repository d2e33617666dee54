package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/**
 * A copy of this machine on which a test can install packages. It shows the files of this machine, but keeps changes in
 * memory, and has a network and processes of its own. Needs Linux and root.
 */
final class OverlaidMachine implements AutoCloseable {
    record Ended(int code, String out) {}

    /** Runs as the first process, so everything else ends with it. It ends by itself if the test is killed. */
    private static final String SET_UP = """
            set -e
            mount -t tmpfs changes "$0"
            cd "$0"
            mkdir upper work root
            mount -t overlay machine -o lowerdir=/,upperdir=upper,workdir=work root
            mount -t proc proc root/proc
            mount --rbind /dev root/dev
            mount -t tmpfs run root/run
            ip link set lo up
            echo ready
            exec sleep 1200
            """;

    /** Gives the Java of the tests to dpkg and the path, because the machine's packages can have an older one. */
    private static final String INSTALL_JAVA = """
            set -e
            mkdir -p /tmp/java/DEBIAN
            cat >/tmp/java/DEBIAN/control <<END
            Package: java-of-the-tests
            Version: 1
            Architecture: all
            Maintainer: Barnabas
            Description: stands for the Java that runs the tests
            Provides: java25-runtime-headless
            END
            dpkg-deb --build /tmp/java /tmp/java.deb
            dpkg --install /tmp/java.deb
            ln -sf "$0/bin/java" /usr/bin/java
            """;

    private final Path folder;
    private final Process unshared;
    private final long first;

    OverlaidMachine() throws IOException, InterruptedException {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "only root can do this");
        folder = Files.createTempDirectory("barnabas-machine-");
        unshared = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--net",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "bash",
                        "-c",
                        SET_UP,
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Reader out = new InputStreamReader(unshared.getInputStream(), StandardCharsets.UTF_8);
        char[] ready = new char[5];
        assertThat(out.read(ready)).as("the machine is set up").isEqualTo(ready.length);
        first = unshared.children().findFirst().orElseThrow().pid();
        must(INSTALL_JAVA, System.getProperty("java.home"));
    }

    /** A command on the machine. Its arguments follow those of bash: {@code $0} is the first one. */
    Process start(String script, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", Long.toString(first)));
        command.addAll(List.of(
                "--mount", "--net", "--pid", "chroot", folder.resolve("root").toString()));
        command.addAll(List.of("env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8"));
        // MaxRAM limits the heap of commands, and leaves that of a broker.
        command.addAll(List.of("JAVA_OPTS=-XX:MaxRAM=2g", "DEBIAN_FRONTEND=noninteractive", "bash", "-c", script));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Runs a command and waits for its end. */
    Ended run(String script, String... arguments) throws IOException, InterruptedException {
        Process process = start(script, arguments);
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new Ended(process.exitValue(), out);
    }

    /** Runs a command that must succeed, and returns its output. */
    String must(String script, String... arguments) throws IOException, InterruptedException {
        Ended ended = run(script, arguments);
        assertThat(ended.code()).as("%s:%n%s", script, ended.out()).isZero();
        return ended.out();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        unshared.destroyForcibly().waitFor();
        Files.deleteIfExists(folder);
    }
}
