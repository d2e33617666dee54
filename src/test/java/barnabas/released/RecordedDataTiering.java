package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** A topic whose records are only in the store, and whose first one is deleted. The store is in the data directory. */
record RecordedDataTiering(BrokerProcess broker) {
    private static final TopicPartition PARTITION = new TopicPartition("tiered", 0);
    private static final int RECORDS = 5;

    Path store() {
        return broker.dataDir().resolve("remote");
    }

    String setting() {
        return "tiering.store = \"" + store() + "\"";
    }

    void create(Admin admin) throws Exception {
        Clients.of(broker)
                .createTopic(
                        PARTITION.topic(),
                        1,
                        1,
                        Map.of("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.ms", "1"));
        Clients.of(broker).fill(PARTITION.topic(), 1, RECORDS);
        await("the records have left the disk")
                .until(() -> get(admin.listOffsets(Map.of(PARTITION, OffsetSpec.earliestLocal()))
                                        .partitionResult(PARTITION))
                                .offset()
                        == RECORDS);
        get(admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(1)))
                .all());
    }
}
