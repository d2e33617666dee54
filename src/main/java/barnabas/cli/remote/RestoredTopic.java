package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConnectionOptions;
import barnabas.cli.common.ErrorMessages;
import barnabas.records.RecordBatches;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/** The new topic of a restore. Each method blocks. */
final class RestoredTopic implements AutoCloseable {
    /**
     * The source may have allowed larger records than the default, and no record that can be read is larger than this.
     */
    static final int RECORD_BYTES_MAX = RecordBatches.DECOMPRESSED_MAX + (1 << 20);

    /** Whatever the brokers' defaults are, the records must stay, and keep their timestamps and compression. */
    private static final Map<String, String> KEEPS_ALL = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.COMPRESSION_TYPE_CONFIG, "producer",
            TopicConfig.RETENTION_MS_CONFIG, "-1",
            TopicConfig.RETENTION_BYTES_CONFIG, "-1",
            TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "CreateTime");

    /** The topic accepts any record. These are removed at the end, so they also show that a restore was interrupted. */
    private static final Map<String, String> WHILE_RESTORING = Map.of(
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(RECORD_BYTES_MAX),
            TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE),
            TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE));

    private final String name;
    private final Admin admin;
    private final RestoreProducers producers;
    private final Checkpoints checkpoints;
    private int replicas;

    /** Null unless the restore is continued. */
    private @Nullable WrittenRecords written;

    RestoredTopic(ConnectionOptions connection, String name, PrintStream err) {
        this.name = name;
        this.admin = connection.admin();
        this.producers = new RestoreProducers(connection);
        this.checkpoints = new Checkpoints(admin, name, err);
    }

    void create(int partitions) throws InterruptedException {
        Map<String, String> configs = new HashMap<>(KEEPS_ALL);
        configs.putAll(WHILE_RESTORING);
        CreateTopicsResult created = admin.createTopics(
                List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs)));
        try {
            created.all().get();
        } catch (ExecutionException refused) {
            String hint = refused.getCause() instanceof TopicExistsException
                    ? " If an earlier restore into it was interrupted, add --continue."
                    : "";
            throw CommandFailure.failed("Nothing was restored: " + ErrorMessages.of(refused) + "." + hint, refused);
        }
        try {
            replicas = created.replicationFactor(name).get();
        } catch (ExecutionException hidden) {
            // The user may create the topic, and not see its settings.
        }
    }

    /** Returns the checkpoints of the interrupted restore, by partition. */
    Map<Integer, Checkpoint> reopen(ConnectionOptions connection, int partitions) throws InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try {
            List<TopicPartitionInfo> existing = Objects.requireNonNull(admin.describeTopics(List.of(name))
                            .allTopicNames()
                            .get()
                            .get(name))
                    .partitions();
            Config settings = Objects.requireNonNull(
                    admin.describeConfigs(List.of(resource)).all().get().get(resource));
            boolean isUnfinished = WHILE_RESTORING.entrySet().stream()
                    .allMatch(each -> settings.entries().stream()
                            .anyMatch(entry -> entry.name().equals(each.getKey())
                                    && each.getValue().equals(entry.value())));
            if (!isUnfinished || existing.size() != partitions) {
                throw CommandFailure.failed("Nothing was restored: the topic '" + name
                        + "' is not an interrupted restore with " + partitions + " partitions.");
            }
            replicas = existing.get(0).replicas().size();
        } catch (ExecutionException refused) {
            throw CommandFailure.failed("Nothing was restored: " + ErrorMessages.of(refused) + ".", refused);
        }
        written = WrittenRecords.open(connection, name, partitions);
        Map<Integer, Checkpoint> saved = checkpoints.read();
        for (Map.Entry<Integer, Checkpoint> each : saved.entrySet()) {
            if (each.getValue().targetOffset() > written.endOf(each.getKey())) {
                throw cannotContinue(each.getKey(), "has lost records that were restored");
            }
        }
        return saved;
    }

    /** The advice keeps the topic, because the store may have deleted its first records by now. */
    CommandFailure cannotContinue(int partition, String finding) {
        return CommandFailure.failed(
                "The restore cannot be continued, because " + name + "-" + partition + " " + finding
                        + ". If an object cannot be read now, try again later. Otherwise, restore into another topic, and keep"
                        + " this one until you have compared them: the store may have deleted its first records meanwhile.");
    }

    String name() {
        return name;
    }

    /** 0 if the user may not know it. */
    int replicas() {
        return replicas;
    }

    RestoreProducers producers() {
        return producers;
    }

    Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Null unless the restore is continued. */
    WrittenRecords.@Nullable Tail writtenSince(int partition, Checkpoint checkpoint) {
        return written == null ? null : written.from(partition, checkpoint.targetOffset());
    }

    /** Call this when all partitions are restored. */
    void finish() throws InterruptedException {
        List<AlterConfigOp> removals = WHILE_RESTORING.keySet().stream()
                .map(key -> new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE))
                .toList();
        try {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), removals))
                    .all()
                    .get();
        } catch (ExecutionException refused) {
            // The user may create the topic, and not change it. The records are complete, so the limits stay as they
            // are.
        }
        checkpoints.delete();
    }

    @Override
    public void close() {
        producers.close();
        if (written != null) {
            written.close();
        }
        admin.close();
    }
}
