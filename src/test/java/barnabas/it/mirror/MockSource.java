package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.gateway.RawClient;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** A broker that speaks just enough of Kafka's protocol for a mirror, and serves any bytes. Each topic has one partition or more. */
public final class MockSource implements AutoCloseable {
    private static final String CLUSTER_ID = "mock-source";
    private static final int NODE = 1;
    private static final int FETCH_WAIT_MS = 50;

    /** @param batches by their last offsets. All partitions have the same */
    private record Topic(Uuid id, int partitions, long start, NavigableMap<Long, ByteBuffer> batches) {
        long end() {
            return batches.isEmpty() ? start : batches.lastKey() + 1;
        }
    }

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Map<String, Topic> topics = new ConcurrentHashMap<>();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int fetchVersion;
    private final Set<String> leaderless = ConcurrentHashMap.newKeySet();
    private final Map<String, AtomicInteger> refusals = new ConcurrentHashMap<>();
    private volatile Runnable afterListOffsets = () -> {};

    /** @param fetchVersion the newest version of Fetch that it knows */
    public MockSource(int fetchVersion) throws IOException {
        this.fetchVersion = fetchVersion;
        daemon(this::accept);
    }

    public String bootstrap() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Adds a topic, or replaces its batches. */
    public void put(String name, int partitions, long start, List<ByteBuffer> batches) {
        NavigableMap<Long, ByteBuffer> byLastOffset = new TreeMap<>();
        batches.forEach(batch -> byLastOffset.put(
                BatchHeader.hasOlderFormat(batch)
                        ? batch.getLong(0)
                        : BatchHeader.read(batch, 0).lastOffset(),
                batch));
        topics.put(name, new Topic(new Uuid(7, name.hashCode()), partitions, start, byLastOffset));
    }

    /** Ends all connections, as a restart does. */
    void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    void loseLeader(String topic) {
        leaderless.add(topic);
    }

    void remove(String topic) {
        topics.remove(topic);
    }

    /** The next fetches of this topic get OFFSET_OUT_OF_RANGE, whatever their offset. */
    void refuseFetches(String topic, int count) {
        refusals.put(topic, new AtomicInteger(count));
    }

    /** Runs when the source has read its offsets for a response. */
    void afterListOffsets(Runnable change) {
        afterListOffsets = change;
    }

    /** A batch with one record for each value. */
    public static ByteBuffer batch(BatchFields fields, String... values) {
        return RecordBatches.build(
                fields,
                Stream.of(values)
                        .map(value ->
                                new LogRecord(0, System.currentTimeMillis(), null, UTF_8.encode(value), List.of()))
                        .toList());
    }

    private static void daemon(Runnable work) {
        Thread thread = new Thread(work, "mock-source");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                sockets.add(socket);
                daemon(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket socket) {
        try (RawClient peer = new RawClient(socket)) {
            socket.setSoTimeout(0);
            while (true) {
                ByteBuffer bytes = peer.receive();
                RequestHeader header = RequestHeader.parse(bytes);
                short version = header.apiVersion();
                ApiMessage request = header.apiKey().messageType.newRequest();
                request.read(new ByteBufferAccessor(bytes), version);
                peer.send(RawClient.framed(RequestUtils.serialize(
                        new ResponseHeaderData().setCorrelationId(header.correlationId()),
                        header.apiKey().responseHeaderVersion(version),
                        respond(request),
                        version)));
            }
        } catch (IOException | UncheckedIOException | InterruptedException closed) {
            sockets.remove(socket);
        }
    }

    private ApiMessage respond(ApiMessage request) throws InterruptedException {
        if (request instanceof MetadataRequestData metadata) {
            return metadata(metadata);
        } else if (request instanceof FetchRequestData fetch) {
            return fetch(fetch);
        } else if (request instanceof ListOffsetsRequestData list) {
            ListOffsetsResponseData response = offsets(list);
            afterListOffsets.run();
            return response;
        } else if (request instanceof ListGroupsRequestData) {
            return new ListGroupsResponseData();
        } else if (request instanceof DescribeConfigsRequestData describe) {
            return new DescribeConfigsResponseData()
                    .setResults(describe.resources().stream()
                            .map(resource -> new DescribeConfigsResponseData.DescribeConfigsResult()
                                    .setResourceType(resource.resourceType())
                                    .setResourceName(resource.resourceName()))
                            .toList());
        }
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        Map.of(
                        ApiKeys.API_VERSIONS,
                        4,
                        ApiKeys.METADATA,
                        12,
                        ApiKeys.FETCH,
                        fetchVersion,
                        ApiKeys.LIST_OFFSETS,
                        7,
                        ApiKeys.DESCRIBE_CONFIGS,
                        4,
                        ApiKeys.LIST_GROUPS,
                        4)
                .forEach((api, newest) -> versions.apiKeys()
                        .add(new ApiVersionsResponseData.ApiVersion()
                                .setApiKey(api.id)
                                .setMaxVersion(newest.shortValue())));
        return versions;
    }

    private MetadataResponseData metadata(MetadataRequestData request) {
        MetadataResponseData response =
                new MetadataResponseData().setClusterId(CLUSTER_ID).setControllerId(NODE);
        response.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setNodeId(NODE)
                        .setHost("127.0.0.1")
                        .setPort(server.getLocalPort()));
        if (request.topics() != null) {
            request.topics().stream()
                    .filter(asked -> !topics.containsKey(asked.name()))
                    .forEach(asked -> response.topics()
                            .add(new MetadataResponseData.MetadataResponseTopic()
                                    .setName(asked.name())
                                    .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())));
        }
        topics.forEach((name, topic) -> {
            if (request.topics() == null
                    || request.topics().stream().anyMatch(asked -> asked.name().equals(name))) {
                response.topics()
                        .add(new MetadataResponseData.MetadataResponseTopic()
                                .setName(name)
                                .setTopicId(topic.id())
                                .setPartitions(IntStream.range(0, topic.partitions())
                                        .mapToObj(index -> new MetadataResponseData.MetadataResponsePartition()
                                                .setPartitionIndex(index)
                                                .setLeaderId(leaderless.contains(name) ? -1 : NODE)
                                                .setLeaderEpoch(0))
                                        .toList()));
            }
        });
        return response;
    }

    private FetchResponseData fetch(FetchRequestData request) throws InterruptedException {
        Thread.sleep(Math.min(request.maxWaitMs(), FETCH_WAIT_MS));
        FetchResponseData response = new FetchResponseData();
        for (FetchRequestData.FetchTopic asked : request.topics()) {
            String name = topics.keySet().stream()
                    .filter(each -> topics.get(each).id().equals(asked.topicId()))
                    .findFirst()
                    .orElseThrow();
            Topic topic = topics.get(name);
            boolean refuses = refusals.getOrDefault(name, new AtomicInteger()).getAndDecrement() > 0;
            response.responses()
                    .add(new FetchResponseData.FetchableTopicResponse()
                            .setTopicId(topic.id())
                            .setPartitions(asked.partitions().stream()
                                    .map(partition -> read(topic, refuses ? -1 : partition.fetchOffset())
                                            .setPartitionIndex(partition.partition()))
                                    .toList()));
        }
        return response;
    }

    private static FetchResponseData.PartitionData read(Topic topic, long offset) {
        boolean isInRange = offset >= topic.start() && offset <= topic.end();
        Collection<ByteBuffer> batches =
                isInRange ? topic.batches().tailMap(offset).values() : List.of();
        ByteBuffer bytes = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(batch -> bytes.put(batch.duplicate()));
        return new FetchResponseData.PartitionData()
                .setErrorCode((isInRange ? Errors.NONE : Errors.OFFSET_OUT_OF_RANGE).code())
                .setLogStartOffset(topic.start())
                .setHighWatermark(topic.end())
                .setRecords(RecordBatches.asRecords(bytes.flip()));
    }

    private ListOffsetsResponseData offsets(ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (ListOffsetsRequestData.ListOffsetsTopic asked : request.topics()) {
            Topic topic = topics.get(asked.name());
            response.topics()
                    .add(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                            .setName(asked.name())
                            .setPartitions(asked.partitions().stream()
                                    .map(partition -> new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                                            .setPartitionIndex(partition.partitionIndex())
                                            .setOffset(
                                                    partition.timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP
                                                            ? topic.start()
                                                            : topic.end()))
                                    .toList()));
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        server.close();
        disconnect();
    }
}
