package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A PostgreSQL server with logical replication. Everybody on this machine may connect as {@code postgres}. */
final class Postgres implements AutoCloseable {
    private static final Duration COMMAND_MAX = Duration.ofMinutes(1);

    /** PostgreSQL refuses to run as root. */
    private static final String USER = "nobody";

    private final Path installed;
    private final Path folder;
    private final int port = FreePorts.take(1).get(0);
    private Program server;

    private Postgres(Path installed, Path folder) {
        this.installed = installed;
        this.folder = folder;
    }

    /**
     * Creates a database cluster and starts the server.
     *
     * @param installed where the Debian packages were unpacked
     * @param folder an empty one
     */
    static Postgres start(Path installed, Path folder) throws Exception {
        Postgres postgres = new Postgres(installed, folder);
        String data = folder.resolve("data").toString();
        if (isRoot()) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        }
        postgres.run(
                "initdb", "--pgdata", data, "--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C");
        postgres.server = postgres.program(
                "postgres",
                "-D",
                data,
                "-p",
                Integer.toString(postgres.port),
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "unix_socket_directories=",
                "-c",
                "wal_level=logical");
        await().untilAsserted(() -> postgres.execute("SELECT 1"));
        return postgres;
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    int port() {
        return port;
    }

    /** Executes an SQL command in a transaction of its own. */
    void execute(String sql) throws Exception {
        run(
                "psql",
                "--host=127.0.0.1",
                "--port=" + port,
                "--username=postgres",
                "--no-psqlrc",
                "--set=ON_ERROR_STOP=1",
                "--command=" + sql);
    }

    private void run(String name, String... arguments) throws Exception {
        try (Program program = program(name, arguments)) {
            assertThat(program.awaitEnd(COMMAND_MAX)).as(program::output).isZero();
        }
    }

    private Program program(String name, String... arguments) {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=nogroup", "--clear-groups"));
        }
        command.add(installed.resolve("usr/lib/postgresql/15/bin").resolve(name).toString());
        command.addAll(List.of(arguments));
        String libraries = installed.resolve("usr/lib/x86_64-linux-gnu").toString();
        return Program.start(folder.resolve(name + ".out"), Map.of("LD_LIBRARY_PATH", libraries), command);
    }

    @Override
    public void close() throws InterruptedException {
        server.close();
    }
}
