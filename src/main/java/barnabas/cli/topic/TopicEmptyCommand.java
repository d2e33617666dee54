package barnabas.cli.topic;

import static java.util.Objects.requireNonNull;

import barnabas.broker.RecordDeletion;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.model.InternalTopicNames;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DeletedRecords;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic empty}. */
@Command(
        name = "empty",
        description = {
            "Delete the records of a topic, or the first ones of a partition, without confirmation.",
            "The topic, its settings and the offsets of its groups stay."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas topic empty orders --dry-run",
            "  barnabas topic empty orders --partition 3 --before 1200"
        })
final class TopicEmptyCommand extends KafkaCommand {
    @Parameters(paramLabel = "TOPIC", description = "The name of the topic")
    private String topic = "";

    @Option(names = "--partition", paramLabel = "N", description = "Only this partition")
    private @Nullable Integer partition;

    @Option(
            names = "--before",
            paramLabel = "OFFSET",
            description = "Only the records of the partition below this offset")
    private @Nullable Long before;

    @Option(names = "--dry-run", description = "Only show what would be deleted")
    private boolean dryRun;

    TopicEmptyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (before != null && (partition == null || before < 0)) {
            throw CommandFailure.usage("--before needs --partition, and an offset from 0 on.");
        }
        if (InternalTopicNames.isInternal(topic)) {
            throw CommandFailure.failed(RecordDeletion.explain(topic, Errors.INVALID_TOPIC_EXCEPTION));
        }
        try (Admin admin = connection.admin()) {
            List<TopicPartition> partitions = partitions(admin);
            Map<TopicPartition, Long> starts = offsets(admin, partitions, OffsetSpec.earliest());
            Map<TopicPartition, Long> ends = offsets(admin, partitions, OffsetSpec.latest());
            Map<TopicPartition, RecordsToDelete> plan = new LinkedHashMap<>();
            for (TopicPartition each : partitions) {
                long end = requireNonNull(ends.get(each));
                if (before != null && before > end) {
                    throw CommandFailure.failed(each + " ends at offset " + end + ". Nothing was deleted.");
                }
                long kept = before == null ? end : before;
                if (kept > requireNonNull(starts.get(each))) {
                    plan.put(each, RecordsToDelete.beforeOffset(kept));
                }
            }
            return plan.isEmpty() ? nothingToDelete() : delete(admin, plan, starts);
        }
    }

    private List<TopicPartition> partitions(Admin admin) throws Exception {
        int count = TopicMetadata.await(
                        topic,
                        requireNonNull(admin.describeTopics(List.of(topic))
                                .topicNameValues()
                                .get(topic)))
                .partitions()
                .size();
        if (partition != null) {
            TopicMetadata.requirePartition(topic, partition, count);
            return List.of(new TopicPartition(topic, partition));
        }
        return IntStream.range(0, count)
                .mapToObj(each -> new TopicPartition(topic, each))
                .toList();
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws Exception {
        return admin
                .listOffsets(partitions.stream().collect(Collectors.toMap(each -> each, each -> which)))
                .all()
                .get()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, found -> found.getValue().offset()));
    }

    private int nothingToDelete() throws IOException {
        terminal.print("There is nothing to delete.\n");
        return 0;
    }

    private int delete(Admin admin, Map<TopicPartition, RecordsToDelete> plan, Map<TopicPartition, Long> starts)
            throws InterruptedException, IOException {
        Map<TopicPartition, KafkaFuture<DeletedRecords>> results =
                dryRun ? Map.of() : admin.deleteRecords(plan).lowWatermarks();
        int exitCode = 0;
        for (Map.Entry<TopicPartition, RecordsToDelete> each : plan.entrySet()) {
            try {
                if (!dryRun) {
                    requireNonNull(results.get(each.getKey())).get();
                }
                terminal.print(each.getKey() + ": the offsets " + starts.get(each.getKey()) + " to "
                        + (each.getValue().beforeOffset() - 1)
                        + (dryRun ? " would be deleted.\n" : " were deleted.\n"));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof PolicyViolationException) {
                    throw CommandFailure.failed(whyRefused(admin));
                }
                terminal.err()
                        .println("barnabas: " + each.getKey() + " " + ErrorMessages.notDone("emptied", e) + ": "
                                + ErrorMessages.of(e) + ".");
                exitCode = 1;
            }
        }
        return exitCode;
    }

    /** The response to DeleteRecords has no message, and the same error for a compacted topic and a mirrored one. */
    private String whyRefused(Admin admin) throws InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            Config configs = requireNonNull(
                    admin.describeConfigs(List.of(resource)).all().get().get(resource));
            if (!configs.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().equals(TopicConfig.CLEANUP_POLICY_COMPACT)) {
                return topic + " is the copy of a mirror, so it cannot be emptied before `barnabas mirror promote`.";
            }
        } catch (ExecutionException unreadable) {
            return topic + " cannot be emptied, because it is only compacted or is the copy of a mirror.";
        }
        return RecordDeletion.explain(topic, Errors.POLICY_VIOLATION);
    }
}
