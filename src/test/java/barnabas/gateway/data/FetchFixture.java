package barnabas.gateway.data;

import akka.actor.Cancellable;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Login;
import barnabas.access.Session;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.CheckedCodecs;
import barnabas.gateway.Referral;
import barnabas.gateway.Reply;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.queue.SessionEnd;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * One consumer with a fetch session, and a topic in memory that broker 1 leads. Everything runs on the test's thread,
 * and time passes only if the test says so.
 */
final class FetchFixture {
    static final BrokerId SELF = new BrokerId(1);
    static final BrokerId OTHER = new BrokerId(2);
    static final String TOPIC = "orders";
    static final Uuid TOPIC_ID = new Uuid(4, 2);
    private static final short VERSION = 12;

    final ReplicaDirectory replicas = new ReplicaDirectory();
    final FakeLeaders leaders = new FakeLeaders(SELF, replicas);
    /** Reads that may wait for the disk. The test runs them. */
    final Queue<Runnable> coldReads = new ArrayDeque<>();

    long nanos;
    final FetchSessions sessions = new FetchSessions(() -> nanos);
    Session client = Session.unlimited(InetAddress.getLoopbackAddress());
    /** What all further requests have in common. */
    final FetchRequestData options = new FetchRequestData().setMinBytes(1);

    private final MetadataCache metadata = Clusters.newCache();
    private final FetchReader reader = new FetchReader(
            new PartitionLookup(metadata, replicas, leaders), ReadReplicas.rackAware(SELF), new Meters(), event -> {});
    private final List<MemoryReplica> partitions = new ArrayList<>();
    private int sessionId;
    private int epoch;

    FetchFixture(int count) {
        List<PartitionImage> images = new ArrayList<>();
        for (int partition = 0; partition < count; partition++) {
            partitions.add(new MemoryReplica(new TopicPartition(TOPIC, partition), TOPIC_ID));
            images.add(new PartitionImage(partition, List.of(SELF, OTHER)));
        }
        partitions.forEach(replicas::opened);
        replay(new MetadataRecord.TopicCreated(TOPIC_ID, TOPIC, images, Map.of()));
    }

    void replay(MetadataRecord record) {
        metadata.publish(metadata.image().replay(record));
    }

    /** An anonymous client at this address, to which the ACLs apply. */
    Session restricted(InetAddress address) {
        Authorizer authorizer = new Authorizer(
                Authorizer.Mode.ON, Set.of(), false, () -> metadata.image().acls(), Authorizer.OFF.audit());
        return new Session(new Login(null), authorizer, CertificateNames.DEFAULT, address, () -> null);
    }

    MemoryReplica replica(int partition) {
        return partitions.get(partition);
    }

    /** Appends one record to each of these partitions, and returns the size of its batch. */
    int produce(int... to) {
        IntStream.of(to).forEach(partition -> replica(partition).produce(batch(), (short) 1, 0));
        return batch().remaining();
    }

    static ByteBuffer batch() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))
                .buffer();
    }

    int reads() {
        return partitions.stream().mapToInt(MemoryReplica::fetches).sum();
    }

    /** The registrations with all replicas. */
    int waiting() {
        return partitions.stream().mapToInt(MemoryReplica::waiting).sum();
    }

    static FetchPartition at(int partition, long offset) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    /** Begins a session at the end of all partitions, and fetches until they are idle. */
    FetchFixture idle() {
        epoch = 0;
        poll(IntStream.range(0, partitions.size())
                .mapToObj(
                        partition -> at(partition, replica(partition).snapshot().highWatermark()))
                .toArray(FetchPartition[]::new));
        poll();
        return this;
    }

    /** The response to the session's next request, which does not wait. */
    List<PartitionData> poll(FetchPartition... changed) {
        return send(request(changed)).response();
    }

    /** Sends the session's next request, which may wait. */
    Exchange await(FetchPartition... changed) {
        return send(request(changed).setMaxWaitMs(500));
    }

    FetchRequestData request(FetchPartition... changed) {
        return options.duplicate()
                .setSessionId(sessionId)
                .setSessionEpoch(epoch++)
                .setTopics(List.of(new FetchTopic().setTopic(TOPIC).setPartitions(List.of(changed))));
    }

    Exchange send(FetchRequestData body) {
        FetchSessions.SessionUse sessionUse = sessions.begin(body, false);
        sessionId = sessionUse.sessionId();
        var request = new ApiRequest<>(
                VERSION,
                "",
                "",
                InetAddress.getLoopbackAddress(),
                "",
                client,
                Usage.UNLIMITED,
                new CheckedCodecs(),
                body);
        Exchange exchange = new Exchange();
        new DelayedFetch(request, sessionUse, reader, coldReads::add, (after, step) -> exchange.timer(step), exchange)
                .begin();
        return exchange;
    }

    /** The connection's side of one request. */
    static final class Exchange implements Reply<FetchResponseData> {
        /** What waits for the connection's thread. */
        final Queue<Runnable> steps = new ArrayDeque<>();

        private @Nullable FetchResponseData sent;
        private Runnable timer = () -> {};
        private Runnable onDisconnect = () -> {};

        boolean isAnswered() {
            while (!steps.isEmpty()) {
                steps.remove().run();
            }
            return sent != null;
        }

        List<PartitionData> response() {
            return Objects.requireNonNull(isAnswered() ? sent : null, "the fetch still waits").responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
        }

        Exchange timeOut() {
            timer.run();
            return this;
        }

        void hangUp() {
            onDisconnect.run();
        }

        private Cancellable timer(Runnable step) {
            timer = step;
            return Cancellable.alreadyCancelled();
        }

        @Override
        public void send(FetchResponseData response) {
            sent = response;
        }

        @Override
        public void execute(Runnable step) {
            steps.add(step);
        }

        @Override
        public void onDisconnect(Runnable cancel) {
            onDisconnect = cancel;
        }

        @Override
        public void holdShareSession(Consumer<SessionEnd> end) {}

        @Override
        public int recordBytesAvailable() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void fail(Throwable cause) {
            throw new AssertionError(cause);
        }

        @Override
        public void sendNothing() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void disconnect(String reason) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void refer(Referral referral) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void refuse(FetchResponseData response, String reason) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onNext(Runnable answer) {
            throw new UnsupportedOperationException();
        }
    }
}
