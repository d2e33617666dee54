package barnabas.it.clients;

import barnabas.client.consume.Fetcher;
import barnabas.gateway.RawClient;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.mirror.MockSource;
import barnabas.it.mirror.TestMirror;
import barnabas.records.BatchFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Creates topics in which a mistake in rule Y18 would lose records. Each producer id that the brokers hand out next has
 * written there already, with the sequences that a new producer begins with.
 */
final class PromotedTopics {
    /** More than all clients of one trial take from one broker. */
    private static final int IDS_PER_BROKER = 40;

    private static final int INIT_VERSION = 4;
    private static final int GAP = 1000;

    private PromotedTopics() {}

    static void create(Cluster cluster, List<String> topics, int partitions) throws IOException {
        List<ByteBuffer> batches = new ArrayList<>();
        long offset = GAP;
        for (Node node : cluster.nodes()) {
            long taken = takeProducerId(cluster.broker(node.id()).kafkaPort());
            for (long id = taken + 1; id <= taken + IDS_PER_BROKER; id++) {
                batches.add(MockSource.batch(new BatchFields(offset++, 0, id, (short) 0, 0, false, false), "copied"));
            }
            offset += GAP;
        }
        // The promotion aborts this. Its value is also committed, so each isolation level reads all values.
        batches.add(
                MockSource.batch(new BatchFields(offset++, 0, Integer.MAX_VALUE, (short) 0, 0, true, false), "copied"));
        try (MockSource source = new MockSource(Fetcher.TOPIC_IDS_SINCE)) {
            topics.forEach(topic -> source.put(topic, partitions, 0, batches));
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), ".*");
            for (String topic : topics) {
                mirror.awaitEnds(topic, Collections.nCopies(partitions, offset));
            }
            mirror.promote();
            mirror.run("delete", "").succeeded();
        }
    }

    private static long takeProducerId(int port) {
        try (RawClient client = new RawClient(port)) {
            return client.send(
                            ApiKeys.INIT_PRODUCER_ID,
                            INIT_VERSION,
                            1,
                            new InitProducerIdRequestData().setTransactionalId(null))
                    .receive(INIT_VERSION, 1, new InitProducerIdResponseData())
                    .producerId();
        }
    }
}
