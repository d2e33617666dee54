package barnabas.client.consume;

import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Link;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Requests information about topics and offsets from the brokers. It repeats a request until they can answer it, refuse
 * it, or the timeout is over.
 */
public final class ClusterReader {
    private final Loop loop;
    private final Brokers brokers;
    private final ConnectionOptions connection;
    private final Duration timeout;
    private final Locator locator;
    private final GroupOffsets offsets;
    private final boolean hasGroup;

    /** @param broken called if the client cannot work, for example because no broker responds */
    public ClusterReader(
            Loop loop,
            Link.Opener links,
            ConnectionOptions connection,
            ConsumeOptions options,
            GroupOptions group,
            Duration timeout,
            Consumer<Failure> broken) {
        this.loop = loop;
        this.connection = connection;
        this.timeout = timeout;
        this.brokers = new Brokers(loop, links, connection, new Brokers.Listener() {
            @Override
            public void onMetadata() {}

            @Override
            public void onBroken(Failure failure) {
                broken.accept(failure);
            }
        });
        this.locator = new Locator(brokers, options.readCommitted(), options.requestTimeoutMs());
        this.hasGroup = group.hasGroup();
        this.offsets = new GroupOffsets(
                loop,
                new Coordinator(
                        brokers,
                        Coordinator.Kind.GROUP,
                        group.groupId(),
                        connection.requestTimeout().toMillis(),
                        connection::newRetryBackoff),
                () -> GroupOffsets.Identity.NONE,
                options.readCommitted());
        brokers.refresh();
    }

    /**
     * The partitions of these topics, or of all topics if {@code names} is empty. Missing topics are left out. Fails if
     * the brokers report any other error of a topic.
     *
     * @param create whether a broker may create a missing topic
     */
    public void topics(List<String> names, boolean create, Reply<Map<String, List<PartitionInfo>>> reply) {
        new TopicQuery(loop, brokers, connection, timeout, names, create, reply).attempt();
    }

    /** The offset of each partition at a timestamp, {@link Locator#EARLIEST} or {@link Locator#LATEST}. */
    public void offsets(Map<TopicPartition, Long> timestamps, Reply<Map<TopicPartition, Locator.Found>> reply) {
        new OffsetQuery(loop, brokers, connection, timeout, locator, timestamps, reply).attempt();
    }

    /** The offsets that the group has committed. Partitions without one are left out. */
    public void committed(Set<TopicPartition> partitions, Reply<Map<TopicPartition, OffsetAndMetadata>> reply) {
        if (!hasGroup) {
            reply.failed(Failure.of(Remedy.GIVE_UP, "group.id is not set, so there are no committed offsets", null));
            return;
        }
        offsets.fetch(partitions, timeout, reply);
    }

    public void close() {
        brokers.close();
    }
}
