package barnabas.server;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.flush.FlushLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators what happens to the flush log, in the broker's log and as events. */
record FlushLogEvents(Events events, InstantSource clock) implements FlushLog.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(FlushLog.class);

    @Override
    public void replayed(FlushLog.Replayed replayed) {
        LOG.info(
                "replayed the flush log for logs={}: entries={} bytes={} in ms={}",
                replayed.logs(),
                replayed.entries(),
                replayed.bytes(),
                replayed.took().toMillis());
        events.emit(Event.of(EventKind.FLUSH_LOG_REPLAYED, clock.millis(), "logs were not closed cleanly")
                .took(replayed.took().toMillis())
                .with("logs", replayed.logs())
                .with("entries", replayed.entries())
                .with("bytes", replayed.bytes())
                .with("restoredBytes", replayed.restoredBytes()));
    }

    @Override
    public void replayFailed(Path folder, IOException cause) {
        LOG.error(
                "log={} stays offline, because its replay from the flush log has failed: {}", folder, cause.toString());
        events.emit(eventAt(folder, EventKind.FLUSH_LOG_FAILED, "the replay has failed: " + cause));
    }

    @Override
    public void conflicted(FlushLog.Conflict conflict, String copiesSuffix) {
        String copies = "flush-*.log" + copiesSuffix;
        String cause = "the flush log has older records for the offsets " + conflict.firstOffset() + " to "
                + conflict.lastOffset() + ", which the log had lost. The log stays as it is, and they are kept in "
                + copies;
        LOG.error("log={} is not replayed: {}", conflict.folder(), cause);
        events.emit(eventAt(conflict.folder(), EventKind.FLUSH_LOG_DAMAGED, cause)
                .with("firstOffset", conflict.firstOffset())
                .with("lastOffset", conflict.lastOffset())
                .with("file", copies));
    }

    private Event eventAt(Path folder, EventKind kind, String cause) {
        PartitionFolder partition =
                PartitionFolder.parse(String.valueOf(folder.getFileName())).orElseThrow();
        return Event.of(kind, clock.millis(), cause).at(partition.topic(), partition.partition());
    }

    @Override
    public void damaged(Path file, String how) {
        LOG.error("file={} is damaged, so replicas on this broker may have lost their last records: {}", file, how);
        events.emit(Event.of(EventKind.FLUSH_LOG_DAMAGED, clock.millis(), how)
                .with("file", String.valueOf(file.getFileName())));
    }

    @Override
    public void failed(IOException cause) {
        LOG.warn("the flush log cannot be written, so each partition flushes its own files: {}", cause.toString());
        events.emit(Event.of(EventKind.FLUSH_LOG_FAILED, clock.millis(), cause.toString()));
    }
}
