package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.History;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** What admin clients do beside writers and readers. */
final class Requests {
    private static final Duration DELETE_EVERY = Duration.ofMillis(500);

    private Requests() {}

    /** Deletes records as soon as all readers have them, as Kafka Streams does in its topics for repartitioning. */
    static RepeatedRequest deleteWhatAllHaveRead(Clients clients, History history, List<TopicPartition> partitions) {
        return new RepeatedRequest("deletes records", clients, DELETE_EVERY, (admin, round) -> {
            Map<TopicPartition, RecordsToDelete> deletions = new HashMap<>();
            for (TopicPartition partition : partitions) {
                long below = history.readByAll(partition.partition());
                if (below > 0) {
                    history.deleting(partition.partition(), below);
                    deletions.put(partition, RecordsToDelete.beforeOffset(below));
                }
            }
            admin.deleteRecords(deletions).all().get();
            deletions.forEach((partition, records) -> history.deleted(partition.partition(), records.beforeOffset()));
        });
    }

    /** Asks for the last stable offset of one partition after the other. */
    static RepeatedRequest askForStableOffsets(
            Clients clients, TransactionHistory history, List<TopicPartition> partitions, Duration pause) {
        return new RepeatedRequest("asks for stable offsets", clients, pause, (admin, round) -> {
            TopicPartition asked = partitions.get(round % partitions.size());
            History topic = history.of(asked.topic());
            long read = topic.readEnd(asked.partition());
            long stable = admin.listOffsets(
                            Map.of(asked, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                    .partitionResult(asked)
                    .get()
                    .offset();
            topic.toldStableOffset(asked.partition(), read, stable);
        });
    }
}
