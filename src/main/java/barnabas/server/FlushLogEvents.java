package barnabas.server;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.FlushLog;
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
