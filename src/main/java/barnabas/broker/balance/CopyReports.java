package barnabas.broker.balance;

import barnabas.balance.CopyReport;
import barnabas.balance.CopyReport.Copy;
import barnabas.broker.Answers;
import barnabas.broker.LinkCalls;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks brokers how far they have copied the replicas that move to them, and answers for this one (rule W15). Numbers
 * are big-endian. Thread-safe.
 *
 * <pre>
 * request   for each partition: 16 bytes topic id · int32 number
 * response  for each of them:   int64 bytes · int64 end offset, -1 if the replica is not open
 * </pre>
 */
public final class CopyReports {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Only an operator moves more replicas to one broker at a time. The progress of the further ones stays unknown. */
    private static final int PARTITIONS_MAX = ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS / UsagePage.PARTITION_BYTES;

    private final LinkCalls.Sender links;

    public CopyReports(LinkCalls.Sender links) {
        this.links = links;
    }

    /** Never fails. A broker that does not answer in time is left out. */
    CompletionStage<Map<BrokerId, CopyReport>> collect(Map<BrokerId, List<TopicIdPartition>> copies) {
        return Answers.of(copies.keySet(), broker -> ask(broker, copies.getOrDefault(broker, List.of())))
                .thenApply(Answers::received);
    }

    private CompletionStage<CopyReport> ask(BrokerId broker, List<TopicIdPartition> partitions) {
        List<TopicIdPartition> asked = partitions.subList(0, Math.min(partitions.size(), PARTITIONS_MAX));
        ByteBuffer request = ByteBuffer.allocate(asked.size() * UsagePage.PARTITION_BYTES);
        asked.forEach(partition -> UsagePage.put(partition, request));
        return links.ask(broker, RequestKind.COPY_PROGRESS.number(), request.flip(), TIMEOUT)
                .thenApply(response -> {
                    Map<TopicIdPartition, Copy> copies = new HashMap<>();
                    asked.forEach(partition -> copies.put(partition, new Copy(response.getLong(), response.getLong())));
                    return new CopyReport(copies);
                });
    }

    /** Answers from now on, at any feature level. */
    public static void serve(ReplicationLinks links, MetadataCache metadata, ReplicaDirectory replicas) {
        links.registerHandler(
                RequestKind.COPY_PROGRESS.number(),
                request -> CompletableFuture.completedFuture(respond(request, metadata.image(), replicas)));
    }

    private static ByteBuffer respond(ByteBuffer request, MetadataImage image, ReplicaDirectory replicas) {
        ByteBuffer response = ByteBuffer.allocate(request.remaining() / UsagePage.PARTITION_BYTES * 2 * Long.BYTES);
        while (request.hasRemaining()) {
            TopicIdPartition id = UsagePage.partition(request);
            TopicImage topic = image.topic(id.topicId());
            Replica replica =
                    topic == null ? null : replicas.find(new PartitionId(topic.name(), id.partition(), topic.id()));
            Copy copy = replica == null
                    ? Copy.NOT_OPEN
                    : new Copy(replica.sizeBytes(), replica.snapshot().logEndOffset());
            response.putLong(copy.bytes()).putLong(copy.endOffset());
        }
        return response.flip();
    }
}
