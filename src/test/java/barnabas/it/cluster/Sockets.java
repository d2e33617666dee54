package barnabas.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the TCP sockets of this machine from {@code /proc}. */
public final class Sockets {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

    /** The inode of a socket that its process has closed. */
    private static final String CLOSED = "0";

    private static final int HEX = 16;

    private record Row(int remotePort, String inode) {}

    private Sockets() {}

    private static List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (Path table : TABLES) {
            try {
                Files.readAllLines(table).stream().skip(1).forEach(line -> {
                    String[] fields = line.strip().split("\\s+");
                    rows.add(new Row(port(fields[2]), fields[9]));
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return rows;
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1), HEX);
    }

    /** The number of this process's sockets that are connected to one of these ports, or were and are not closed. */
    public static long openTo(Set<Integer> ports) {
        long pid = ProcessHandle.current().pid();
        return rows().stream()
                .filter(row -> ports.contains(row.remotePort()) && !row.inode().equals(CLOSED))
                .filter(row -> has(pid, "socket:[" + row.inode() + "]"))
                .count();
    }

    private static boolean has(long pid, String socket) {
        try (var files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return files.anyMatch(file -> isLinkTo(file, socket));
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean isLinkTo(Path file, String socket) {
        try {
            return Files.readSymbolicLink(file).toString().equals(socket);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
