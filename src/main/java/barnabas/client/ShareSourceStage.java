package barnabas.client;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.consume.ConsumeOptions;
import barnabas.client.consume.RecordLock;
import barnabas.client.consume.Subscribed;
import barnabas.client.net.ClientRuntime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stage of {@link Consumer#shareSource}. It deserializes the records that its actor has locked. */
final class ShareSourceStage<K, V>
        extends AbstractGraphStageWithMaterializedValue<SourceShape<ShareMessage<K, V>>, Consumer.Control> {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** Other sources use these, so nothing else warns of them. */
    private static final List<String> UNUSED = List.of(
            ConsumerConfig.FETCH_MIN_BYTES_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
            ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG,
            ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
            ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG);

    private final SourceShape<ShareMessage<K, V>> shape = SourceShape.of(Outlet.create("ShareConsumer.out"));
    private final ConsumerSettings<K, V> settings;
    private final AutoSubscription subscription;

    ShareSourceStage(ConsumerSettings<K, V> settings, AutoSubscription subscription) {
        this.settings = settings;
        this.subscription = subscription;
    }

    @Override
    public SourceShape<ShareMessage<K, V>> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, Consumer.Control> createLogicAndMaterializedValuePair(Attributes attributes) {
        Logic logic = new Logic(new Inbox<>(), new Supervised(attributes));
        return Pair.create(logic, logic.control());
    }

    private Set<String> topics() {
        Subscribed subscribed = subscription.subscribed();
        Set<String> topics = subscribed.topics();
        if (topics == null || topics.isEmpty()) {
            throw ClientException.giveUp("a share source needs the names of topics: use Subscriptions.topics", null);
        }
        if (subscribed.until() != null || subscription.listener() != null || subscription.handler() != null) {
            throw ClientException.giveUp(
                    "a share source owns no partitions, so it supports neither until(...), nor a rebalance listener,"
                            + " nor a partition assignment handler",
                    null);
        }
        return topics;
    }

    private static ConsumerSettings.Resolved resolve(ConsumerSettings<?, ?> enriched) {
        ConsumerSettings.Resolved resolved = enriched.resolve();
        if (!resolved.group().hasGroup()) {
            throw ClientException.giveUp(
                    "group.id is not set, and a share source needs one",
                    new InvalidGroupIdException("group.id is not set"));
        }
        if (resolved.consume().readCommitted()) {
            throw ClientException.giveUp(
                    "isolation.level has no effect on a share source: remove it, and set share.isolation.level on"
                            + " the group",
                    null);
        }
        ConsumeOptions.Reset reset = resolved.consume().reset();
        if (reset != ConsumeOptions.Reset.LATEST && reset != ConsumeOptions.Reset.NOT_SET) {
            LOG.warn(
                    "auto.offset.reset has no effect on a share source: set share.auto.offset.reset on group={}",
                    resolved.group().groupId());
        }
        List<String> unused = UNUSED.stream()
                .filter(name -> !enriched.getProperty(name).isEmpty())
                .toList();
        if (!unused.isEmpty()) {
            LOG.warn("client properties={} have no effect on a share source", unused);
        }
        return resolved;
    }

    private final class Logic extends SourceLogic<K, V, ShareMessage<K, V>> {
        private final Inbox<RecordLock> inbox;
        private final Supervised supervised;
        private @Nullable Reader reader;

        Logic(Inbox<RecordLock> inbox, Supervised supervised) {
            super(shape, settings, inbox);
            this.inbox = inbox;
            this.supervised = supervised;
        }

        @Override
        RunningSource create(ClientRuntime runtime, ConsumerSettings<K, V> enriched) {
            Set<String> topics = topics();
            ConsumerSettings.Resolved resolved = resolve(enriched);
            ConsumerPlugins<K, V> plugins = enriched.openPlugins();
            ShareSourceActor source = new ShareSourceActor(runtime, enriched, resolved, topics, plugins, inbox);
            reader = new Reader(inbox, source, plugins, supervised);
            return source;
        }

        @Override
        @Nullable ShareMessage<K, V> next() {
            return reader == null ? null : reader.next();
        }
    }

    private final class Reader {
        private final Inbox<RecordLock> inbox;
        private final ShareSourceActor source;
        private final ConsumerPlugins<K, V> plugins;
        private final Supervised supervised;

        Reader(Inbox<RecordLock> inbox, ShareSourceActor source, ConsumerPlugins<K, V> plugins, Supervised supervised) {
            this.inbox = inbox;
            this.source = source;
            this.plugins = plugins;
            this.supervised = supervised;
        }

        @Nullable ShareMessage<K, V> next() {
            for (RecordLock lock = inbox.poll(); lock != null; lock = inbox.poll()) {
                RecordLock.Content content = lock.take();
                ShareMessage<K, V> message = content == null ? null : message(lock, content);
                if (message != null) {
                    return message;
                }
            }
            source.onDemand();
            return null;
        }

        /** Null if the supervision strategy skips the record. */
        private @Nullable ShareMessage<K, V> message(RecordLock lock, RecordLock.Content content) {
            source.onTaken(lock);
            try {
                return new ShareMessage<>(
                        deserialize(lock, content), lock.deliveryCount(), type -> source.acknowledge(lock, type));
            } catch (ClientException bad) {
                // Not rejected, because the cause may pass, as when a schema registry is away, or another member may
                // be able to read the record. The group's limit of deliveries ends one that nobody can read.
                source.acknowledge(lock, AcknowledgeType.RELEASE);
                if (supervised.stopsAt(bad)) {
                    throw bad;
                }
                return null;
            }
        }

        private ConsumerRecord<K, V> deserialize(RecordLock lock, RecordLock.Content content) {
            TopicPartition partition = lock.partition().topicPartition();
            if (content instanceof RecordLock.Stored stored) {
                return plugins.deserialize(
                        partition, stored.record(), stored.logAppendTime(), stored.leaderEpoch(), Optional.of((short)
                                lock.deliveryCount()));
            }
            throw ClientException.damaged(partition, lock.offset(), ((RecordLock.Damaged) content).cause());
        }
    }
}
