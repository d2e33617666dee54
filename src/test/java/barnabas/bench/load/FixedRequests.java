package barnabas.bench.load;

import barnabas.gateway.RawClient;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * An idempotent producer with {@code acks=all} and a consumer with a fetch session, whose requests are the same in each turn. Java's
 * producer makes larger batches when the machine is slower, which changes the broker's work for each record.
 */
public final class FixedRequests {
    public static final int RECORD_BYTES = 1024;

    private static final int PRODUCE = 13;
    private static final int FETCH = 17;
    private static final int INIT_PRODUCER_ID = 4;
    private static final int FETCH_BYTES_MAX = 12 << 20;

    /**
     * In each round, each leader gets one request.
     *
     * @param batches in a request, or fewer if the leader has fewer partitions
     * @param records in a batch
     * @param inFlight rounds
     */
    public record Shape(int batches, int records, int inFlight, int roundsPerFetch) {}

    private final Uuid topicId;
    private final int[] sequences;
    private final long[] offsets;
    private final Random random = new Random(1);
    private final InitProducerIdResponseData producer;

    /**
     * Each method throws Kafka's exception for an error in a response. Then this producer has lost its sequences.
     *
     * @param ends of the partitions, where the consumer begins
     */
    public FixedRequests(TopicDescription topic, long[] ends) {
        this.topicId = topic.topicId();
        this.sequences = new int[ends.length];
        this.offsets = ends.clone();
        try (RawClient client =
                new RawClient(topic.partitions().getFirst().leader().port())) {
            producer = client.send(
                            ApiKeys.INIT_PRODUCER_ID,
                            INIT_PRODUCER_ID,
                            0,
                            new InitProducerIdRequestData().setTransactionalId(null))
                    .receive(INIT_PRODUCER_ID, 0, new InitProducerIdResponseData());
        }
        Errors.forCode(producer.errorCode()).maybeThrow();
    }

    /** Connects to the leaders of this description. */
    public Turn begin(TopicDescription topic, Shape shape) {
        Map<Integer, List<Integer>> byPort = topic.partitions().stream()
                .collect(Collectors.groupingBy(
                        each -> each.leader().port(),
                        Collectors.mapping(TopicPartitionInfo::partition, Collectors.toList())));
        return new Turn(
                byPort.entrySet().stream()
                        .map(each -> new Leader(each.getKey(), each.getValue(), shape))
                        .toList(),
                shape);
    }

    /** With the buffers of Java's clients. */
    private static RawClient connect(int port) {
        RawClient client = new RawClient(port, 64 << 10);
        try {
            client.socket().setSendBufferSize(128 << 10);
        } catch (SocketException closed) {
            throw new UncheckedIOException(closed);
        }
        return client;
    }

    /** The connections of one turn. */
    public static final class Turn implements AutoCloseable {
        private final List<Leader> leaders;
        private final Shape shape;

        private Turn(List<Leader> leaders, Shape shape) {
            this.leaders = leaders;
            this.shape = shape;
        }

        /** Writes and reads about so many records, and returns their number. */
        public long run(long records) {
            long perRound = leaders.stream()
                    .mapToLong(leader -> leader.batches * (long) shape.records())
                    .sum();
            long rounds = Math.ceilDiv(records, perRound);
            for (long sent = 0, done = 0; done < rounds; ) {
                if (sent < rounds && sent - done < shape.inFlight()) {
                    leaders.forEach(Leader::produce);
                    sent++;
                } else {
                    leaders.forEach(Leader::awaitAcknowledgement);
                    if (++done % shape.roundsPerFetch() == 0) {
                        leaders.stream().filter(leader -> leader.unread > 0).forEach(Leader::fetch);
                    }
                }
            }
            leaders.forEach(Leader::fetchRest);
            return rounds * perRound;
        }

        @Override
        public void close() {
            leaders.forEach(Leader::close);
        }
    }

    private final class Leader {
        private static final int FETCHES_OF_REST_MAX = 100;

        private final RawClient writes;
        private final RawClient reads;
        private final List<Integer> partitions;
        private final int batches;
        private final SimpleRecord[] records;

        /** The partitions whose offsets the session does not have yet. */
        private final Set<Integer> moved;

        private int next;
        private int session;
        private int sessionEpoch;
        private long unread;

        Leader(int port, List<Integer> led, Shape shape) {
            writes = connect(port);
            reads = connect(port);
            partitions = new ArrayList<>(led);
            moved = new TreeSet<>(led);
            batches = Math.min(shape.batches(), led.size());
            byte[] value = new byte[RECORD_BYTES];
            random.nextBytes(value);
            records = new SimpleRecord[shape.records()];
            Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[Long.BYTES], value));
        }

        /** Each partition has its turn, in a random order, as with random keys. */
        void produce() {
            if (next + batches > partitions.size()) {
                Collections.shuffle(partitions, random);
                next = 0;
            }
            var topic = new ProduceRequestData.TopicProduceData().setTopicId(topicId);
            for (int partition : partitions.subList(next, next + batches)) {
                MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                        Compression.NONE,
                        producer.producerId(),
                        producer.producerEpoch(),
                        sequences[partition],
                        records);
                sequences[partition] += records.length;
                topic.partitionData()
                        .add(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(batch));
            }
            next += batches;
            ProduceRequestData request =
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
            request.topicData().add(topic);
            writes.send(ApiKeys.PRODUCE, PRODUCE, 0, request);
        }

        void awaitAcknowledgement() {
            for (var topic :
                    writes.receive(PRODUCE, 0, new ProduceResponseData()).responses()) {
                for (var partition : topic.partitionResponses()) {
                    Errors.forCode(partition.errorCode()).maybeThrow();
                    unread += records.length;
                }
            }
        }

        void fetch() {
            var topic = new FetchRequestData.FetchTopic().setTopicId(topicId);
            moved.forEach(partition -> topic.partitions()
                    .add(new FetchRequestData.FetchPartition()
                            .setPartition(partition)
                            .setFetchOffset(offsets[partition])
                            .setPartitionMaxBytes(1 << 20)));
            FetchRequestData request = new FetchRequestData()
                    .setMaxWaitMs(500)
                    .setMinBytes(1)
                    .setMaxBytes(FETCH_BYTES_MAX)
                    .setSessionId(session)
                    .setSessionEpoch(sessionEpoch++)
                    .setTopics(moved.isEmpty() ? List.of() : List.of(topic));
            moved.clear();
            FetchResponseData response =
                    reads.send(ApiKeys.FETCH, FETCH, 0, request).receive(FETCH, 0, new FetchResponseData());
            Errors.forCode(response.errorCode()).maybeThrow();
            session = response.sessionId();
            response.responses().forEach(each -> each.partitions().forEach(this::read));
        }

        private void read(FetchResponseData.PartitionData partition) {
            Errors.forCode(partition.errorCode()).maybeThrow();
            ByteBuffer bytes = ((MemoryRecords) FetchResponse.recordsOrFail(partition)).buffer();
            RecordBatches.forEachHeader(bytes, (header, at) -> {
                if (!BatchHeader.hasValidCrc(bytes, at)) {
                    throw new IllegalStateException("a batch has a wrong CRC: " + header);
                }
                unread -= header.producerId() == producer.producerId() ? header.recordCount() : 0;
                offsets[partition.partitionIndex()] = header.nextOffset();
                moved.add(partition.partitionIndex());
            });
        }

        void fetchRest() {
            for (int fetches = 0; unread > 0 && fetches < FETCHES_OF_REST_MAX; fetches++) {
                fetch();
            }
            if (unread != 0) {
                throw new IllegalStateException("acknowledged minus read records=" + unread);
            }
        }

        void close() {
            try (writes;
                    reads) {
                reads.send(
                        ApiKeys.FETCH,
                        FETCH,
                        0,
                        new FetchRequestData().setSessionId(session).setSessionEpoch(-1));
            }
        }
    }
}
