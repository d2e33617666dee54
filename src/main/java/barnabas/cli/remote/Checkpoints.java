package barnabas.cli.remote;

import barnabas.cli.common.ErrorMessages;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Keeps the checkpoints of a restore as the offsets of a group, so that any machine can continue it (rule U38). They
 * only save time, so a restore goes on without them. Each method blocks.
 */
final class Checkpoints {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Admin admin;
    private final String topic;
    private final String group;
    private final PrintStream err;
    private boolean hasWarned;

    Checkpoints(Admin admin, String topic, PrintStream err) {
        this.admin = admin;
        this.topic = topic;
        this.group = "barnabas-restore-" + topic;
        this.err = err;
    }

    void save(int partition, Checkpoint checkpoint) {
        try {
            var offset = new OffsetAndMetadata(checkpoint.targetOffset(), JSON.writeValueAsString(checkpoint));
            admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, partition), offset))
                    .all()
                    .get();
        } catch (ExecutionException | JsonProcessingException failed) {
            warnOnce(failed);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /** By partition. */
    Map<Integer, Checkpoint> read() throws InterruptedException {
        Map<Integer, Checkpoint> found = new HashMap<>();
        try {
            for (var offset : admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .entrySet()) {
                if (offset.getKey().topic().equals(topic) && offset.getValue() != null) {
                    found.put(
                            offset.getKey().partition(),
                            JSON.readValue(offset.getValue().metadata(), Checkpoint.class));
                }
            }
        } catch (ExecutionException | JsonProcessingException failed) {
            warnOnce(failed);
        }
        return found;
    }

    void delete() throws InterruptedException {
        try {
            admin.deleteConsumerGroups(List.of(group)).all().get();
        } catch (ExecutionException missingOrRefused) {
            // A short restore has no checkpoint, and the offsets of a group expire by themselves.
        }
    }

    private void warnOnce(Exception failure) {
        if (!hasWarned) {
            hasWarned = true;
            err.println("barnabas: The group '" + group + "' cannot keep the progress: " + ErrorMessages.of(failure)
                    + ". The restore goes on, and --continue has to read more of it again.");
        }
    }
}
