package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import barnabas.broker.MetadataCache;
import barnabas.broker.queue.QueueConfigs;
import barnabas.broker.queue.QueueContext;
import barnabas.broker.queue.Queues;
import barnabas.broker.queue.ShareReply;
import barnabas.broker.queue.ShareStore;
import barnabas.config.TopicSettings;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.LastDeliveryHint;
import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A share partition never takes a damaged batch for offsets without records (rule Q12, decision 46). */
class QueueDamageTest {
    private static final TopicIdPartition ORDERS = ReplicaHost.ORDERS.topicIdPartition();
    private static final TopicSettings ONE_BATCH_IN_EACH_SEGMENT =
            ReplicaHost.settings(TopicSettings.Flush.ACKED, TopicSettings.Cleanup.DELETE, 1, 100);
    private static final int LOW_ATTRIBUTES_AT = 22;
    private static final int CONTROL_BIT = 0x20;

    @Test
    void aFlippedBitThatMakesAControlBatchStopsTheCursor(@TempDir Path dir) throws Exception {
        try (ReplicaHost host = new ReplicaHost(dir)) {
            ActorRef<ReplicaCommand> actor = host.start(ONE_BATCH_IN_EACH_SEGMENT);
            Replica first = host.nextOpened();
            long[] offsets = IntStream.range(0, 5)
                    .mapToLong(n -> ReplicaHost.produce(first, -1, Batches.of("job " + n))
                            .baseOffset())
                    .toArray();
            host.stop(actor);
            Path segment = host.folder().resolve(String.format("%020d.log", offsets[2]));
            byte[] bytes = Files.readAllBytes(segment);
            bytes[LOW_ATTRIBUTES_AT] ^= CONTROL_BIT;
            Files.write(segment, bytes);
            host.start(ONE_BATCH_IN_EACH_SEGMENT);
            Replica replica = host.nextOpened();

            List<BatchHeader> headers = new ArrayList<>();
            host.log().log().view().forEachHeader(offsets[2], headers::add);
            assertThat(headers.get(0).isControl())
                    .as("a walk over headers believes the bit")
                    .isTrue();

            Queues queues = queues(host, replica);
            assertThat(fetch(queues, 0).delivered())
                    .containsExactly(new ShareResponse.Delivered(offsets[0], offsets[1], 1));
            ShareResponse.Partition atTheDamage = fetch(queues, 1);
            assertThat(atTheDamage.delivered()).isEmpty();
            assertThat(atTheDamage.error()).isIn(Errors.KAFKA_STORAGE_ERROR, Errors.NOT_LEADER_OR_FOLLOWER);
            assertThat(replica.damaged()).isTrue();
        }
    }

    private static Queues queues(ReplicaHost host, Replica replica) {
        MetadataCache metadata = Clusters.newCache();
        List<PartitionImage> partitions = List.of(new PartitionImage(0, List.of(new BrokerId(1))));
        metadata.publish(metadata.image().replay(new TopicCreated(ORDERS.topicId(), "orders", partitions, Map.of())));
        ShareStore store = new ShareStore() {
            @Override
            public CompletionStage<OpenedShare> open(String group, TopicIdPartition partition, long initialOffset) {
                return CompletableFuture.completedFuture(new OpenedShare(Errors.NONE, ShareState.at(0, 1)));
            }

            @Override
            public CompletionStage<Errors> save(String group, TopicIdPartition partition, ShareState state) {
                return CompletableFuture.completedFuture(Errors.NONE);
            }
        };
        return new Queues(
                host.kit.system(),
                new QueueContext(
                        metadata,
                        partition -> replica,
                        new QueueConfigs(Map.of(), 1 << 20),
                        store,
                        (group, source, records, settings) -> new CompletableFuture<>(),
                        host.shared.clock(),
                        host.shared.blocking(),
                        event -> {},
                        new Meters()));
    }

    private static ShareResponse.Partition fetch(Queues queues, int epoch) {
        CompletableFuture<ShareResponse> response = new CompletableFuture<>();
        ShareRequest.Fetch fetch =
                new ShareRequest.Fetch(List.of(ORDERS), List.of(), 10, 1 << 20, 10_000, true, LastDeliveryHint.NONE);
        queues.handle(
                "workers",
                new ShareRequest("a", "User:a", 1, epoch, fetch, Map.of(), false, topic -> true),
                new ShareReply() {
                    @Override
                    public int recordBytesAvailable() {
                        return 1 << 20;
                    }

                    @Override
                    public void send(ShareResponse answer, Map<TopicIdPartition, ByteBuffer> batches) {
                        response.complete(answer);
                    }

                    @Override
                    public void fail(Throwable cause) {
                        response.completeExceptionally(cause);
                    }
                });
        return ReplicaHost.result(response).partitions().get(ORDERS);
    }
}
