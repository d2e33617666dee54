package barnabas.log.directory;

import barnabas.log.file.DataDirectoryException;
import barnabas.log.file.DurableFiles;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The content of the file {@code meta}, which says to which broker and cluster a data directory belongs.
 *
 * @param formatVersion the highest {@link FeatureLevel} under which anything in the directory was written. A version
 *     that does not support it refuses the directory
 * @param clusterId empty until the cluster has been formed (rule M2)
 * @param directoryId a random id, created with the directory. Votes belong to it (rule M1)
 * @param voters the voters with which the cluster was formed. Empty before that, and in directories of versions that
 *     knew only one voter
 */
public record DirectoryMeta(
        int formatVersion, Optional<String> clusterId, BrokerId brokerId, Uuid directoryId, List<Voter> voters) {
    /** A broker and its data directory at the time when the cluster was formed. */
    public record Voter(BrokerId broker, Uuid directory) {
        @Override
        public String toString() {
            return broker + "@" + directory;
        }
    }

    static final String FILE = "meta";

    private static final String CHECKSUM = "checksum";

    public DirectoryMeta {
        voters = List.copyOf(voters);
    }

    /** Whether the directory belongs to a cluster (rule M2). */
    public boolean isFormed() {
        return clusterId.isPresent();
    }

    /** This broker, and its directory. */
    public Voter self() {
        return new Voter(brokerId, directoryId);
    }

    /** The voters with which the cluster was formed. This broker alone if none are recorded. */
    public List<Voter> founders() {
        return voters.isEmpty() ? List.of(self()) : voters;
    }

    DirectoryMeta inCluster(String id, List<Voter> formedWith) {
        return new DirectoryMeta(formatVersion, Optional.of(id), brokerId, directoryId, formedWith);
    }

    DirectoryMeta inFormat(int version) {
        return new DirectoryMeta(version, clusterId, brokerId, directoryId, voters);
    }

    /** The same broker with a new directory id. From now on, the directory counts as another disk (rule M1). */
    DirectoryMeta withNewDirectoryId() {
        return new DirectoryMeta(formatVersion, clusterId, brokerId, Uuid.randomUuid(), founders());
    }

    void write(Path root) throws IOException {
        StringBuilder text = new StringBuilder();
        text.append("format.version=").append(formatVersion).append('\n');
        clusterId.ifPresent(id -> text.append("cluster.id=").append(id).append('\n'));
        text.append("broker.id=").append(brokerId).append('\n');
        text.append("directory.id=").append(directoryId).append('\n');
        if (!voters.isEmpty()) {
            text.append("voters=")
                    .append(voters.stream().map(Voter::toString).collect(Collectors.joining(",")))
                    .append('\n');
        }
        String checksum = checksum(text);
        text.append(CHECKSUM).append('=').append(checksum).append('\n');
        DurableFiles.replace(root.resolve(FILE), ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** Reads the file without changing it. Empty if there is none. */
    static Optional<DirectoryMeta> read(Path root) throws IOException {
        Path file = root.resolve(FILE);
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try {
            String text = Files.readString(file);
            properties.load(new StringReader(text));
            int version = Integer.parseInt(required(properties, "format.version"));
            if (version > FeatureLevel.NEWEST) {
                throw new DataDirectoryException("data-dir=" + root + " has format version " + version
                        + ", but this version of Barnabas supports only versions up to " + FeatureLevel.NEWEST
                        + ": install a newer version");
            }
            requireChecksum(root, text, properties.getProperty(CHECKSUM));
            return Optional.of(new DirectoryMeta(
                    version,
                    Optional.ofNullable(properties.getProperty("cluster.id")),
                    new BrokerId(Integer.parseInt(required(properties, "broker.id"))),
                    Uuid.fromString(required(properties, "directory.id")),
                    voters(properties.getProperty("voters", ""))));
        } catch (IllegalArgumentException e) {
            throw new DataDirectoryException(
                    "data-dir=" + root + " has an unreadable file meta: " + e.getMessage() + ": restore it", e);
        }
    }

    /** Files of earlier versions have no checksum. */
    private static void requireChecksum(Path root, String text, @Nullable String wanted) {
        int end = text.lastIndexOf(CHECKSUM + "=");
        if (wanted != null && !checksum(text.substring(0, end)).equals(wanted.trim())) {
            throw new DataDirectoryException(
                    "data-dir=" + root + " has a file meta that does not match its checksum: restore"
                            + " it; if it was changed on purpose, remove the line '" + CHECKSUM + "'");
        }
    }

    private static String checksum(CharSequence text) {
        CRC32C crc = new CRC32C();
        crc.update(text.toString().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    private static List<Voter> voters(String text) {
        return Stream.of(text.split(","))
                .filter(voter -> !voter.isBlank())
                .map(DirectoryMeta::voter)
                .toList();
    }

    private static Voter voter(String text) {
        int at = text.indexOf('@');
        if (at < 0) {
            throw new IllegalArgumentException("voter '" + text + "' has no directory id");
        }
        return new Voter(
                new BrokerId(Integer.parseInt(text.substring(0, at).trim())),
                Uuid.fromString(text.substring(at + 1).trim()));
    }

    private static String required(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("it has no " + key);
        }
        return value.trim();
    }
}
