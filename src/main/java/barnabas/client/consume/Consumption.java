package barnabas.client.consume;

import akka.Done;
import barnabas.client.net.Brokers;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Link;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.client.transaction.TransactionalProducer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The consumer behind a source: it connects to the brokers, takes part in the group, fetches records and commits
 * offsets. The source takes the fetched chunks, and reports when it has released a revoked partition.
 */
public final class Consumption {
    /** The source that uses this consumer. Called in the loop. */
    public interface Listener {
        /** The consumer begins to read these partitions. */
        void onAssigned(Set<TopicPartition> partitions);

        /**
         * These partitions are no longer read. The listener must call {@link #releaseRevoked} when their records are
         * processed.
         */
        void onRevoked(Set<TopicPartition> partitions);

        /** These partitions are no longer read, and other members may already own them. */
        void onLost(Set<TopicPartition> partitions);

        /** {@link #take} returns a chunk of this partition. */
        void onFetched(TopicPartition partition);

        /** The offset where reading begins is known; see {@link #position}. */
        void onLocated(TopicPartition partition);

        /** These offsets are committed. */
        void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets);

        /** The consumer cannot continue. */
        void onFailed(Failure failure);
    }

    /**
     * Lets the application choose where reading begins. The second argument takes the result, in the loop, once.
     * Partitions that it leaves out begin at the group's committed offset, or else as the reset policy says.
     */
    public interface Starts extends BiConsumer<Set<TopicPartition>, Consumer<Map<TopicPartition, Start>>> {}

    private static final Duration UNKNOWN_TOPIC_PAUSE = Duration.ofMillis(200);

    private final Loop loop;
    private final MissingTopics missingTopics;
    private final Brokers brokers;
    private final Fetcher fetcher;
    private final GroupOptions group;
    private final Listener listener;
    private final Subscribed subscribed;
    private final @Nullable GroupOffsets offsets;
    private final @Nullable Commits commits;
    private final @Nullable TransactionOffsets transactionOffsets;
    private final @Nullable GroupSession session;
    private final Set<TopicPartition> owned = new HashSet<>();
    private final StartingOffsets starting;
    private boolean closed;

    public Consumption(
            Loop loop,
            Link.Opener links,
            ConnectionOptions connection,
            ConsumeOptions options,
            GroupOptions group,
            Subscribed subscribed,
            Starts chosen,
            Listener listener) {
        this.loop = loop;
        boolean waitsForTopics = options.waitsForTopics() || connection.createTopics();
        this.missingTopics = new MissingTopics(subscribed, waitsForTopics);
        this.group = group;
        this.listener = listener;
        this.subscribed = subscribed;
        this.brokers = new Brokers(loop, links, connection, new Brokers.Listener() {
            @Override
            public void onMetadata() {
                Consumption.this.onMetadata();
            }

            @Override
            public void onBroken(Failure failure) {
                listener.onFailed(failure);
            }
        });
        this.fetcher = new Fetcher(
                loop,
                brokers,
                options,
                connection.stallAfter(),
                connection.retryBackoff(),
                waitsForTopics,
                new Fetcher.Listener() {
                    @Override
                    public void onFetched(TopicPartition partition) {
                        listener.onFetched(partition);
                    }

                    @Override
                    public void onLocated(TopicPartition partition) {
                        listener.onLocated(partition);
                    }

                    @Override
                    public void onFailed(TopicPartition partition, Failure failure) {
                        listener.onFailed(failure);
                    }
                });
        if (group.hasGroup()) {
            Coordinator coordinator = new Coordinator(
                    brokers,
                    Coordinator.Kind.GROUP,
                    group.groupId(),
                    connection.requestTimeout().toMillis(),
                    connection::newRetryBackoff);
            this.session = subscribed.isGroupManaged()
                    ? new GroupSession(
                            loop, brokers, coordinator, Heartbeats.CONSUMER, memberConfig(options), new GroupListener())
                    : null;
            GroupSession member = session;
            Supplier<GroupOffsets.Identity> identity =
                    () -> member == null ? GroupOffsets.Identity.NONE : member.identity();
            this.offsets = new GroupOffsets(loop, coordinator, identity, options.readCommitted());
            this.transactionOffsets = new TransactionOffsets(loop, coordinator, identity);
            this.commits = new Commits(offsets, group.commitTimeout(), listener::onCommitted);
        } else {
            this.session = null;
            this.offsets = null;
            this.commits = null;
            this.transactionOffsets = null;
        }
        this.starting =
                new StartingOffsets(chosen, offsets, group.commitTimeout(), this::startFetching, listener::onFailed);
    }

    private GroupMember.MemberConfig memberConfig(ConsumeOptions options) {
        return new GroupMember.MemberConfig(
                group.groupId(),
                group.instanceId(),
                options.rack().isEmpty() ? null : options.rack(),
                group.rebalanceTimeoutMs(),
                subscribed.topics(),
                subscribed.regex(),
                group.assignor());
    }

    public void start() {
        Set<String> topics = subscribed.topics();
        if (topics != null) {
            brokers.addTopics(topics);
        } else if (subscribed.regex() != null) {
            brokers.addAllTopics();
        } else {
            brokers.refresh();
        }
        if (session != null) {
            session.join();
        } else {
            assign(subscribed.assigned().keySet());
        }
    }

    private void onMetadata() {
        requireTopics();
        fetcher.onMetadata();
        if (session != null) {
            session.onMetadata();
        }
    }

    private void requireTopics() {
        if (closed) {
            return;
        }
        Failure refusal = missingTopics.update(brokers.metadata(), loop.nowMs());
        if (refusal != null) {
            listener.onFailed(refusal);
        } else if (missingTopics.areAboutToFail()) {
            loop.after(UNKNOWN_TOPIC_PAUSE, brokers::refreshSoon);
        }
    }

    private void assign(Set<TopicPartition> partitions) {
        owned.addAll(partitions);
        Runnable find = starting.begin(partitions, subscribed.assigned());
        listener.onAssigned(partitions); // in between, because it may pause them
        find.run();
    }

    private void startFetching(Map<TopicPartition, Start> from) {
        if (!closed && !from.isEmpty()) {
            fetcher.assign(from);
        }
    }

    /**
     * The next fetched chunk of a partition, or null if there is none. The chunk takes up room in the buffer until
     * {@link #release}.
     */
    public @Nullable Chunk take(TopicPartition partition) {
        return fetcher.take(partition);
    }

    /** The offset after everything fetched from a partition; -1 while the starting offset is not known. */
    public long position(TopicPartition partition) {
        return fetcher.position(partition);
    }

    public void release(Chunk chunk) {
        fetcher.release(chunk);
    }

    /** Whether the partition is owned, and its starting offset is still being looked for. */
    public boolean isStarting(TopicPartition partition) {
        return starting.contains(partition);
    }

    /** Continues to read an owned partition at another offset. Fetched chunks that were not taken are dropped. */
    public void seek(TopicPartition partition, long offset) {
        if (starting.contains(partition)) {
            starting.choose(partition, offset);
        } else {
            fetcher.unassign(Set.of(partition));
            startFetching(Map.of(partition, new Start.AtOffset(offset, -1)));
        }
    }

    /**
     * If the consumer gets this lost partition again and the group has committed nothing, it continues at this offset.
     * The reset policy could skip records.
     */
    public void resumeAt(TopicPartition partition, long offset) {
        starting.remember(partition, offset);
    }

    /** Stops reading these partitions. The consumer still owns them. */
    public void pause(Set<TopicPartition> partitions) {
        starting.cancel(partitions);
        fetcher.unassign(partitions);
    }

    public void requestMetadata() {
        brokers.refresh();
    }

    /** How often a broker has responded with metadata. */
    public long metadataResponses() {
        return brokers.metadata().updateCount();
    }

    /** Commits the last offsets of the owned partitions again at this interval, so that they do not expire. */
    public void refreshCommitsEvery(Duration interval) {
        loop.after(interval, () -> {
            if (commits != null && !closed) {
                commits.refresh();
                refreshCommitsEvery(interval);
            }
        });
    }

    /** Whether the consumer owns the partition. Only then may it commit offsets there. */
    public boolean owns(TopicPartition partition) {
        return owned.contains(partition);
    }

    /** Commits offsets of owned partitions. Fails without a group. */
    public void commit(Map<TopicPartition, OffsetAndMetadata> some, Runnable done, Consumer<Failure> failed) {
        if (commits == null) {
            failed.accept(Failure.of(Remedy.GIVE_UP, "group.id is not set, so offsets cannot be committed", null));
            return;
        }
        commits.commit(some, new Reply<>() {
            @Override
            public void done(Map<TopicPartition, OffsetAndMetadata> all) {
                done.run();
            }

            @Override
            public void failed(Failure failure) {
                failed.accept(failure);
            }
        });
    }

    /**
     * Commits offsets as part of a transaction. Fails without a group.
     *
     * @param owned whether the source still owns all partitions
     */
    public void commit(
            TransactionalProducer by,
            Map<TopicPartition, OffsetAndMetadata> some,
            BooleanSupplier owned,
            Reply<Done> reply) {
        if (transactionOffsets == null) {
            reply.failed(Failure.of(Remedy.GIVE_UP, "group.id is not set, so offsets cannot be committed", null));
        } else {
            transactionOffsets.commit(by, some, owned, group.commitTimeout(), reply);
        }
    }

    /** Releases revoked partitions. The group can assign them to other members now. */
    public void releaseRevoked(Set<TopicPartition> partitions) {
        disown(partitions);
        if (session != null) {
            session.releaseRevoked(partitions);
        }
    }

    private void disown(Set<TopicPartition> partitions) {
        owned.removeAll(partitions);
        if (commits != null) {
            commits.forget(partitions);
        }
    }

    /** Leaves the group. {@code then} runs when the coordinator has responded or cannot be reached. */
    public void leave(Runnable then) {
        fetcher.close();
        if (session != null) {
            session.leave(then);
        } else {
            then.run();
        }
    }

    /** Closes all connections. A member of a group leaves it without waiting for the response. Idempotent. */
    public void close() {
        if (!closed) {
            closed = true;
            fetcher.close();
            if (session != null) {
                session.leave(() -> {});
                session.close();
            }
            brokers.close();
        }
    }

    private final class GroupListener implements GroupSession.Owner {
        @Override
        public void onAssigned(Set<TopicPartition> partitions) {
            assign(partitions);
        }

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {
            pause(partitions);
            listener.onRevoked(partitions);
        }

        @Override
        public void onLost(Set<TopicPartition> partitions) {
            pause(partitions);
            disown(partitions);
            listener.onLost(partitions);
        }

        @Override
        public void onRefused(Failure failure) {
            if (!owned.isEmpty()) {
                onLost(Set.copyOf(owned)); // the group accepts no more commits of this member
            }
            listener.onFailed(failure);
        }
    }
}
