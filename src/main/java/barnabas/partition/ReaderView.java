package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.log.LogView;
import barnabas.model.Eras;
import barnabas.replication.RaftLink;
import barnabas.tier.RemotePartition;
import org.jspecify.annotations.Nullable;

/**
 * Shows readers the state of a replica: after each step of consensus, and when the log or the settings have changed. Used
 * by the replica's actor only.
 */
final class ReaderView {
    private final LogAppender appender;
    private final ReplicaMailbox mailbox;
    private ReplicaStatus status;
    private TopicSettings settings;
    private @Nullable LocalReplica replica;
    private @Nullable RemotePartition remote;

    ReaderView(LogAppender appender, ReplicaMailbox mailbox, ReplicaStatus status, TopicSettings settings) {
        this.appender = appender;
        this.mailbox = mailbox;
        this.status = status;
        this.settings = settings;
    }

    /** From here on, readers see each change. */
    void begin(LocalReplica shown, RaftLink link) {
        replica = shown;
        shown.setLink(link);
    }

    ReplicaStatus status() {
        return status;
    }

    TopicSettings settings() {
        return settings;
    }

    /** Readers get these settings with the next change. */
    void settings(TopicSettings changed) {
        settings = changed;
    }

    void publish(ReplicaStatus changed) {
        status = changed;
        publish();
    }

    /** Readers get the records below the local start from here, for as long as this leadership lasts. */
    void publish(RemotePartition ofLeadership) {
        remote = ofLeadership;
        publish();
    }

    /** Readers see this with the next change. */
    void forgetRemote() {
        remote = null;
    }

    /** Wakes the readers that wait. It may run on any thread. */
    Runnable waker() {
        return replica == null ? () -> {} : replica::wakeReaders;
    }

    /** The log has changed. */
    void publish() {
        if (replica != null) {
            replica.publish(published());
        }
    }

    Published published() {
        LogView log = appender.view();
        long highWatermark = status.highWatermark();
        long lastStableOffset = lastStableOffset();
        long latestOffset = latestOffset();
        long logStart = logStart();
        if (remote != null && !(status.leads() && remote.leaderEpoch() == status.leaderEpoch())) {
            remote = null;
        }
        return new Published(
                status.leaderEpoch(),
                status.lease(),
                status.coversElection(),
                highWatermark,
                lastStableOffset,
                logStart,
                appender.clientOffsets().visibleOffset(logStart),
                status.epochAtStart(),
                latestOffset,
                lastStableOffset == highWatermark
                        ? latestOffset
                        : appender.clientOffsets().visibleOffset(lastStableOffset),
                settings,
                log,
                remote);
    }

    long lastStableOffset() {
        // Retention can delete the beginning of an open transaction.
        return Math.max(
                appender.producers().lastStableOffset(status.highWatermark()),
                Math.max(appender.view().startOffset(), logStart()));
    }

    /** The first offset that clients can read. Except in a copy, segments that are to be deleted count until they are gone. */
    long logStart() {
        long decided = status.starts().logStart();
        // Rule Y11: a purge can be committed before this replica has deleted the records below it, or has heard of the
        // new start.
        long start = Eras.isMirrored(status.leaderEpoch())
                ? decided
                : Math.min(decided, appender.view().startOffset());
        return Math.max(start, Math.min(appender.producers().purgedBelow(), status.highWatermark()));
    }

    /** Where clients see the log end. */
    long latestOffset() {
        return appender.clientOffsets().visibleOffset(status.highWatermark());
    }

    /** A part of the log cannot be read. */
    void reportUnreadable(Throwable cause) {
        mailbox.tell(new PhaseCommand.Unreadable(replica, cause));
    }

    /** Counts the batches that this leader has appended (rule W2). */
    void countAppended(int bytes) {
        if (replica != null) {
            replica.bytesIn().add(bytes);
        }
    }
}
