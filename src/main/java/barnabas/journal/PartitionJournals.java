package barnabas.journal;

import barnabas.sockets.RunsNextMailbox;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Spreads the partitions of a broker over several instances of {@link PartitionJournalActor}, so that no actor serves all appends.
 * Each is a plugin of its own, which Akka starts for its first partition.
 */
public final class PartitionJournals {
    private static final String SECTION = "barnabas.node.journals";

    /** So many that two threads seldom want the same one. */
    private static final int COUNT = 4 * Runtime.getRuntime().availableProcessors();

    private PartitionJournals() {}

    /** The sections with which Akka starts the journals of a data directory. */
    public static Config config(Path dir) {
        Map<String, String> section = Map.of(
                "class",
                PartitionJournalActor.class.getName(),
                "dir",
                dir.toString(),
                "mailbox",
                RunsNextMailbox.ID,
                "blocking-dispatcher",
                "barnabas.journal-blocking-dispatcher",
                // Opening a log after a crash can take long, and replays no event meanwhile.
                "recovery-event-timeout",
                "120s");
        return ConfigFactory.parseMap(IntStream.range(0, COUNT)
                .boxed()
                .collect(Collectors.toMap(PartitionJournals::pluginId, number -> section)));
    }

    /** Consecutive partitions of a topic have different journals. */
    public static String pluginIdOf(PartitionPersistenceId id) {
        return pluginId(Math.floorMod(id.topic().hashCode() + id.partition(), COUNT));
    }

    private static String pluginId(int number) {
        return SECTION + ".journal-" + number;
    }
}
