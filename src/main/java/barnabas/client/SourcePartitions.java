package barnabas.client;

import barnabas.client.OwnedPartition.Phase;
import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.consume.Chunk;
import barnabas.client.consume.Consumption;
import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a source owns. It passes their chunks to the stages, and releases a revoked partition when its
 * emitted records are committed. Runs in the source's actor.
 */
final class SourcePartitions implements Consumption.Listener {
    /** The source's actor. */
    interface Owner {
        Consumption consumption();

        void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets);

        /** Each partition is read up to the end that {@code until} names. */
        void onEndsReached();

        /** Partitions were released or lost. */
        void onFewerPartitions();

        void onFailure(Throwable failure);
    }

    private final Loop loop;
    private final SourceSpec<?, ?> spec;
    private final Outlets outlets;
    private final SourceCommits commits;
    private final RebalanceCallbacks callbacks;
    private final SourceMetrics metrics;
    private final Owner owner;
    private final Map<TopicPartition, OwnedPartition> owned = new HashMap<>();
    private boolean stopped;

    SourcePartitions(
            Loop loop,
            SourceSpec<?, ?> spec,
            Outlets outlets,
            SourceCommits commits,
            RebalanceCallbacks callbacks,
            SourceMetrics metrics,
            Owner owner) {
        this.loop = loop;
        this.spec = spec;
        this.outlets = outlets;
        this.commits = commits;
        this.callbacks = callbacks;
        this.metrics = metrics;
        this.owner = owner;
    }

    Collection<OwnedPartition> all() {
        return owned.values();
    }

    Set<TopicPartition> names() {
        return Set.copyOf(owned.keySet());
    }

    @Nullable OwnedPartition get(TopicPartition partition) {
        return owned.get(partition);
    }

    boolean areSettled() {
        return all().stream().allMatch(OwnedPartition::isSettled);
    }

    @Override
    public void onAssigned(Set<TopicPartition> partitions) {
        metrics.recordRebalance();
        for (TopicPartition partition : partitions) {
            PartitionFeed feed = openFeed(partition, new PartitionLease());
            owned.put(partition, new OwnedPartition(feed, spec.elements().committable()));
        }
        if (stopped) {
            owner.consumption().pause(partitions);
        }
    }

    private PartitionFeed openFeed(TopicPartition partition, PartitionLease lease) {
        Map<TopicPartition, Long> ends = spec.subscribed().until();
        long end = ends == null ? Long.MAX_VALUE : ends.getOrDefault(partition, 0L);
        PartitionFeed feed = new PartitionFeed(partition, outlets.inboxOfNewFeed(), commits, lease, end);
        if (stopped) {
            feed.close();
        } else {
            outlets.opened(feed);
        }
        return feed;
    }

    private void closeFeed(OwnedPartition partition) {
        partition.feed().close();
        outlets.closed(partition.feed(), null);
    }

    @Override
    public void onLocated(TopicPartition name) {
        OwnedPartition partition = owned.get(name);
        if (partition != null) {
            partition.onLocated(owner.consumption().position(name));
            checkEnd(partition);
        }
    }

    @Override
    public void onFetched(TopicPartition name) {
        OwnedPartition partition = owned.get(name);
        if (partition == null || partition.feed().isClosed()) {
            return;
        }
        Chunk chunk = owner.consumption().take(name);
        if (chunk == null) {
            return;
        }
        if (partition.isResetTooFar(chunk, spec.settings().resetProtectionSettings())) {
            long offset = chunk.records().nextOffset();
            String message = "partition=" + name + " was reset to offset=" + offset
                    + ", which is further back than offset-reset-protection allows";
            owner.onFailure(ClientException.giveUp(message, name, offset, null));
            return;
        }
        partition.onFetched(chunk, owner.consumption().position(name));
        metrics.recordFetch(chunk.bytes());
        partition.feed().inbox().add(new Fetched(partition.feed(), chunk));
        checkEnd(partition);
    }

    /** A stage has finished this chunk. */
    void onChunkFinished(Fetched fetched) {
        OwnedPartition partition = ownerOf(fetched.feed());
        if (partition != null) {
            partition.onChunkFinished();
            owner.consumption().release(fetched.chunk());
            checkEnd(partition);
        }
    }

    /** Null if the feed is closed, or was replaced. */
    private @Nullable OwnedPartition ownerOf(PartitionFeed feed) {
        return feed.isClosed() ? null : owned.get(feed.partition());
    }

    private void checkEnd(OwnedPartition partition) {
        if (partition.isFetchedToItsEnd()) {
            owner.consumption().pause(Set.of(partition.partition()));
            checkEnds();
        }
    }

    /** A source without partitions does not end, because it may get some. */
    private void checkEnds() {
        List<OwnedPartition> reading = select(partition -> partition.phase() == Phase.READING);
        if (!stopped && !reading.isEmpty() && reading.stream().allMatch(OwnedPartition::isReadToItsEnd)) {
            owner.onEndsReached();
        }
    }

    /**
     * The source of one partition has ended. If downstream has cancelled it, emitted records may have been dropped, and
     * a commit of later ones would cover them. So its successor waits for the last commits, and begins after them.
     */
    void stageEnded(PartitionFeed feed) {
        OwnedPartition partition = ownerOf(feed);
        if (partition != null) {
            closeFeed(partition);
            partition.enter(Phase.REWINDING);
            afterTimeout(partition, () -> rewind(partition));
            continueWaiting();
        }
    }

    private void rewind(OwnedPartition partition) {
        if (!stopped) {
            restart(partition, partition.resumesAt());
        }
    }

    /** Has no effect on a partition that is not read any more. */
    void seek(OwnedPartition partition, long offset) {
        if (owner.consumption().isStarting(partition.partition())) {
            partition.setStartOffset(offset);
            owner.consumption().seek(partition.partition(), offset);
        } else if (!stopped && (partition.phase() == Phase.READING || partition.phase() == Phase.REWINDING)) {
            closeFeed(partition);
            restart(partition, offset);
        }
    }

    /** @param offset -1 if the partition's starting offset is still being looked for */
    private void restart(OwnedPartition partition, long offset) {
        metrics.retire(partition.feed());
        partition.restart(openFeed(partition.partition(), partition.feed().lease()));
        if (offset >= 0) {
            owner.consumption().seek(partition.partition(), offset);
        }
        updateWantsCommitNow();
    }

    @Override
    public void onRevoked(Set<TopicPartition> partitions) {
        metrics.recordRebalance();
        for (OwnedPartition partition : named(partitions)) {
            closeFeed(partition);
            partition.enter(Phase.REVOKING);
            afterTimeout(partition, () -> onRevocationTimeout(partition));
        }
        continueWaiting();
        checkEnds();
    }

    /** Runs the task after {@code revocation-timeout}, unless the partition has got on by then. */
    private void afterTimeout(OwnedPartition partition, Runnable task) {
        Phase phase = partition.phase();
        PartitionFeed feed = partition.feed();
        loop.after(spec.settings().revocationTimeout(), () -> {
            if (isOwned(partition) && partition.phase() == phase && partition.feed() == feed) {
                task.run();
            }
        });
    }

    private boolean isOwned(OwnedPartition partition) {
        return owned.get(partition.partition()) == partition;
    }

    /**
     * The open transaction may contain records of the partition. The source waits for its commit, because otherwise the
     * whole transaction would have to be aborted (rule X44). Records that arrive there later are left to the next
     * owner.
     */
    private void onRevocationTimeout(OwnedPartition partition) {
        if (spec.elements().transactional()) {
            partition.closeLease();
            afterTimeout(partition, () -> release(List.of(partition)));
            continueWaiting();
        } else {
            release(List.of(partition));
        }
    }

    /** Gets on with the partitions that have waited for commits, and need not wait any longer. */
    void continueWaiting() {
        updateWantsCommitNow();
        List<OwnedPartition> settled = select(partition -> awaitsCommits(partition) && partition.isSettled());
        settled.stream().filter(each -> each.phase() == Phase.REWINDING).forEach(this::rewind);
        release(settled.stream().filter(each -> each.phase() == Phase.REVOKING).toList());
    }

    private static boolean awaitsCommits(OwnedPartition partition) {
        return partition.phase() == Phase.REVOKING || partition.phase() == Phase.REWINDING;
    }

    private void updateWantsCommitNow() {
        commits.setWantsCommitNow(stopped || all().stream().anyMatch(SourcePartitions::awaitsCommits));
    }

    private void release(List<OwnedPartition> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        partitions.forEach(partition -> partition.enter(Phase.RELEASING));
        callbacks.notifyRevoked(names(partitions), () -> {
            // Some may have been lost while the application's callback ran.
            List<OwnedPartition> still =
                    partitions.stream().filter(this::isOwned).toList();
            if (!still.isEmpty()) {
                forget(still);
                owner.consumption().releaseRevoked(names(still));
                owner.onFewerPartitions();
            }
        });
    }

    @Override
    public void onLost(Set<TopicPartition> partitions) {
        List<OwnedPartition> lost = named(partitions);
        for (OwnedPartition partition : lost) {
            closeFeed(partition);
            owner.consumption().resumeAt(partition.partition(), partition.resumesAt());
        }
        forget(lost);
        callbacks.notifyLost(partitions);
        owner.onFewerPartitions();
    }

    private void forget(List<OwnedPartition> partitions) {
        for (OwnedPartition partition : partitions) {
            owned.remove(partition.partition());
            partition.feed().lease().end();
            metrics.retire(partition.feed());
        }
        updateWantsCommitNow();
    }

    @Override
    public void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((name, offset) -> {
            OwnedPartition partition = owned.get(name);
            if (partition != null) {
                partition.onCommitted(offset.offset());
            }
        });
        continueWaiting();
        owner.onCommitted(offsets);
    }

    /** Whether the stages that have committed the offsets of these partitions have ended. */
    void setAbandoned(Set<TopicPartition> partitions, boolean now) {
        named(partitions).forEach(partition -> partition.setAbandoned(now));
        continueWaiting();
    }

    @Override
    public void onFailed(Failure failure) {
        owner.onFailure(ClientException.of(failure));
    }

    /** Emits nothing more. The partitions stay with the source, so that it can commit. */
    void stop() {
        if (!stopped) {
            stopped = true;
            all().forEach(partition -> partition.feed().close());
            owner.consumption().pause(names());
            updateWantsCommitNow();
        }
    }

    boolean isStopped() {
        return stopped;
    }

    /** Completes all stages, or fails them if there is a failure. */
    void endOutlets(@Nullable Throwable failure) {
        outlets.end(failure);
        all().forEach(partition -> outlets.closed(partition.feed(), failure));
    }

    private List<OwnedPartition> named(Set<TopicPartition> names) {
        return select(partition -> names.contains(partition.partition()));
    }

    private List<OwnedPartition> select(Predicate<OwnedPartition> wanted) {
        return all().stream().filter(wanted).toList();
    }

    private static Set<TopicPartition> names(List<OwnedPartition> partitions) {
        return partitions.stream().map(OwnedPartition::partition).collect(Collectors.toUnmodifiableSet());
    }
}
