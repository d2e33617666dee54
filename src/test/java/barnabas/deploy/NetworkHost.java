package barnabas.deploy;

import barnabas.it.disk.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A network namespace, which reaches only those that it is connected to. It shares this machine's files. */
final class NetworkHost implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final Process holder =
            new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo && exec cat").start();

    /** Skips the test if this user may not create one. */
    NetworkHost() throws IOException {
        Assumptions.assumeTrue(holder.getInputStream().read() >= 0, "this test needs root, for network namespaces");
    }

    /** Makes this host the switch of a network with 24 bits. */
    void addBridge(String address) throws IOException {
        run("sh", "-ec", "ip link add hub type bridge; ip address add $0/24 dev hub; ip link set hub up", address);
    }

    /** Plugs another host into the bridge. */
    void connect(NetworkHost other, String address) throws IOException {
        run(
                "sh",
                "-ec",
                "ip link add to$0 type veth peer name eth0 netns $0; ip link set to$0 master hub up",
                Long.toString(other.holder.pid()));
        other.run("sh", "-ec", "ip address add $0/24 dev eth0; ip link set eth0 up", address);
    }

    /** Returns what the command prints, and throws if it fails. */
    String run(String... command) throws IOException {
        return run(List.of(command));
    }

    String run(List<String> command) throws IOException {
        return Programs.run(inside(command));
    }

    /** The process ends with this host at the latest. */
    Process start(Path log, List<String> command) throws IOException {
        Process process = new ProcessBuilder(inside(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        processes.add(process);
        return process;
    }

    private String[] inside(List<String> command) {
        return Stream.concat(Stream.of("nsenter", "--net", "--target=" + holder.pid()), command.stream())
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        holder.destroyForcibly();
    }
}
