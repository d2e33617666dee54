package barnabas.controller;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.metadata.ImageReplay;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.partition.ReplicaWatch;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed part of the metadata log from its start, and applies it to this broker's metadata image. There is
 * one replayer for each broker.
 *
 * <p>It reads a part at a time, so that a long log does not keep a thread busy. When the replica is replaced, it
 * continues at the same offset. If the log begins after that offset by now, it begins with a snapshot (rule M8), and
 * the replayer continues from there.
 *
 * <p>If the replayer cannot read the log, it stops with an error. A broker must not serve from an incomplete image.
 */
public final class MetadataReplayer {
    /** How much is read and applied before other actors get their turn. */
    private static final int PIECE_BYTES = 256 * 1024;

    public sealed interface Command {}

    private enum Wake implements Command {
        REPLICA_CHANGED,
        CHECK,
        CONTINUE
    }

    /** Receives each newer image. The replayer calls it on its own thread, so it must return quickly. */
    @FunctionalInterface
    public interface Listener {
        /**
         * There is a newer image. It contains everything below the offset {@code appliedOffset} of the metadata log.
         *
         * @param records the changes since the previous image, in order; see {@link ImageReplay#replay}
         */
        void applied(MetadataImage image, List<MetadataRecord> records, long appliedOffset);

        /** A snapshot of the image is due (rule M8). Called after each newer image until there is a snapshot. */
        default void snapshotDue() {}
    }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final ReplicaWatch watch;
    private final Listener listener;
    private final long snapshotBytes;
    private final ImageReplay replay;
    private long appliedOffset;

    private MetadataReplayer(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Supplier<@Nullable Replica> metadataReplica,
            long snapshotBytes,
            Listener listener) {
        this.context = context;
        this.replay = new ImageReplay();
        this.timers = timers;
        this.snapshotBytes = snapshotBytes;
        this.watch = new ReplicaWatch(metadataReplica, () -> context.getSelf().tell(Wake.REPLICA_CHANGED));
        this.listener = listener;
    }

    /**
     * Starts to read.
     *
     * @param metadataReplica the open replica of the metadata partition on this broker, null while there is none
     * @param snapshotBytes the next snapshot is due when the records after the last one have at least this many bytes,
     *     and at least as many as the last snapshot itself
     */
    public static Behavior<Command> create(
            Supplier<@Nullable Replica> metadataReplica, long snapshotBytes, Listener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(MetadataReplayer.class);
            return new MetadataReplayer(context, timers, metadataReplica, snapshotBytes, listener).reading();
        }));
    }

    private Behavior<Command> reading() {
        replay();
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, this::onWake)
                .onSignal(PostStop.class, stopped -> {
                    watch.close();
                    return Behaviors.same();
                })
                .build();
    }

    private Behavior<Command> onWake(Wake wake) {
        if (wake == Wake.REPLICA_CHANGED) {
            watch.rearm();
        }
        replay();
        return Behaviors.same();
    }

    private void replay() {
        Replica replica = watch.refresh();
        timers.startSingleTimer(Wake.CHECK, watch.checkInterval());
        if (replica == null || replica.snapshot().highWatermark() <= appliedOffset) {
            return;
        }
        FetchResult piece = replica.fetch(appliedOffset, -1, PIECE_BYTES, true);
        if (piece.error() == Errors.OFFSET_OUT_OF_RANGE) {
            skip(piece.logStartOffset());
            return;
        }
        // All other errors are temporary, for example during an election. The next change of the replica, or the next
        // timer, tries again.
        if (piece.error() == Errors.NONE && piece.records().hasRemaining()) {
            List<MetadataRecord> applied = new ArrayList<>();
            apply(piece.records(), applied);
            if (replay.isWhole()) {
                notifyListener(applied);
            }
            context.getSelf().tell(Wake.CONTINUE);
        }
    }

    /** The beginning of the log has been deleted. The snapshot at its new start replaces it. */
    private void skip(long logStart) {
        if (logStart <= appliedOffset) {
            throw new IllegalStateException(
                    "metadata log lacks offset=" + appliedOffset + " logStartOffset=" + logStart);
        }
        context.getLog().info("metadata replay continues with the snapshot at={} after={}", logStart, appliedOffset);
        appliedOffset = logStart;
        replay.markGap();
        context.getSelf().tell(Wake.CONTINUE);
    }

    private void notifyListener(List<MetadataRecord> applied) {
        listener.applied(replay.image(), applied, appliedOffset);
        if (replay.bytesSinceSnapshot() >= Math.max(snapshotBytes, replay.snapshotBytes())) {
            listener.snapshotDue();
        }
    }

    private void apply(ByteBuffer records, List<MetadataRecord> applied) {
        appliedOffset = RecordBatches.forEachRecord(records, appliedOffset, record -> {
            ByteBuffer value = record.value();
            if (value != null) {
                boolean ofSnapshot = record.key() != null;
                applied.addAll(replay.replay(MetadataCodec.decode(value), ofSnapshot, value.remaining()));
            }
        });
    }
}
