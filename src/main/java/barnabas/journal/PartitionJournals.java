package barnabas.journal;

import barnabas.sockets.RunsNextMailbox;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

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
                "blocking-dispatcher",
                "barnabas.journal-blocking-dispatcher",
                // Opening a log after a crash can take long, and replays no event meanwhile.
                "recovery-event-timeout",
                "120s");
        Map<String, Object> all = new HashMap<>();
        for (int number = 0; number < COUNT; number++) {
            all.put(pluginId(number), section);
            // A plugin's section cannot name a mailbox. Its actor has the name of the plugin.
            all.put(
                    ConfigUtil.joinPath("akka", "actor", "deployment", "/" + pluginId(number), "mailbox"),
                    RunsNextMailbox.ID);
        }
        return ConfigFactory.parseMap(all);
    }

    /** Consecutive partitions of a topic have different journals. */
    public static String pluginIdOf(PartitionPersistenceId id) {
        return pluginId(Math.floorMod(id.topic().hashCode() + id.partition(), COUNT));
    }

    private static String pluginId(int number) {
        return SECTION + ".journal-" + number;
    }
}
