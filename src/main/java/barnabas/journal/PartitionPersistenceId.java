package barnabas.journal;

import barnabas.log.directory.PartitionFolder;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * The persistence id of a partition's replica: {@code barnabas.partition|<broker>|<topic>|<partition>|<topicId>}. It
 * contains the broker, because each broker has its own log. The rest determines the log's folder, see
 * {@link PartitionFolder}.
 */
public record PartitionPersistenceId(BrokerId broker, String topic, int partition, Uuid topicId) {
    private static final String KIND = "barnabas.partition";

    public PartitionFolder folder() {
        return new PartitionFolder(topic, partition, topicId);
    }

    /** The id in the form that Akka Persistence uses. */
    public String value() {
        return String.join("|", KIND, broker.toString(), topic, Integer.toString(partition), topicId.toString());
    }

    /** Empty if the id belongs to another kind of persistent actor. */
    public static Optional<PartitionPersistenceId> parse(String persistenceId) {
        // This runs for every write, and the first characters tell most ids apart.
        if (!persistenceId.startsWith(KIND + "|")) {
            return Optional.empty();
        }
        List<String> parts = List.of(persistenceId.split("\\|", -1));
        if (parts.size() != 5) {
            return Optional.empty();
        }
        try {
            var id = new PartitionPersistenceId(
                    new BrokerId(Integer.parseInt(parts.get(1))),
                    parts.get(2),
                    Integer.parseInt(parts.get(3)),
                    Uuid.fromString(parts.get(4)));
            return Optional.of(id);
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }
}
