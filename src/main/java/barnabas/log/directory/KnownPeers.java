package barnabas.log.directory;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import barnabas.model.BrokerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last known addresses of the other brokers, in the file {@code peers} of the data directory. With them, brokers
 * that all start again find each other at once (rule F4), and a broker that others have joined finds them again (rule
 * F1). The file is a hint. Without it, a start takes longer, and a broker whose only seed is itself does not find its
 * cluster again. All methods block.
 */
public final class KnownPeers {
    /**
     * The address that other brokers connect to.
     *
     * @param clusterPort port of the broker's actor system
     * @param replicationPort port of the broker's replication links
     */
    public record Address(String host, int clusterPort, int replicationPort) {}

    static final String FILE = "peers";

    private final Path file;

    public KnownPeers(DataDirectory directory) {
        this.file = directory.root().resolve(FILE);
    }

    /** Empty if there is no file, or if it cannot be read. */
    public Map<BrokerId, Address> read() {
        Map<BrokerId, Address> peers = new TreeMap<>();
        try {
            Files.readString(file).lines().forEach(line -> parse(line, peers));
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IOException | IllegalArgumentException damaged) {
            return Map.of();
        }
        return peers;
    }

    /** Parses a line such as {@code 2=host:25520:25521}. */
    private static void parse(String line, Map<BrokerId, Address> peers) {
        int name = line.indexOf('=');
        int replication = line.lastIndexOf(':');
        int cluster = line.lastIndexOf(':', replication - 1);
        if (name < 0 || cluster < name) {
            throw new IllegalArgumentException("peer '" + line + "' is damaged");
        }
        peers.put(
                new BrokerId(Integer.parseInt(line.substring(0, name))),
                new Address(
                        line.substring(name + 1, cluster),
                        Integer.parseInt(line.substring(cluster + 1, replication)),
                        Integer.parseInt(line.substring(replication + 1))));
    }

    /** Throws {@link StorageException} if the disk fails. */
    public void write(Map<BrokerId, Address> peers) {
        StringBuilder text = new StringBuilder();
        peers.forEach((broker, place) -> text.append(broker)
                .append('=')
                .append(place.host())
                .append(':')
                .append(place.clusterPort())
                .append(':')
                .append(place.replicationPort())
                .append('\n'));
        try {
            DurableFiles.replace(file, ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new StorageException("file=" + file + " cannot be written: " + e, e);
        }
    }
}
