package barnabas.log;

import barnabas.log.file.LogFile;
import barnabas.log.flush.TokenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's token for the {@link FlushLog}, and how far the log is safe (rules B1, B4, B5). Thread-safe, but the methods
 * that say so need the log's flush lock.
 */
final class LogToken {
    /**
     * A log joins in this own flush, and not in its first one. An election appends one batch to an idle log, and should
     * not pay for a token file.
     */
    private static final int JOINING_FLUSH = 2;

    private static final Logger LOG = LoggerFactory.getLogger(LogToken.class);

    /** An end of the log, while it had this token. */
    record End(long token, Segment segment, int position, long offset) {
        static End of(long token, LogView view) {
            return new End(token, view.activeSegment(), view.active().bytes(), view.endOffset());
        }

        End orLater(@Nullable End other) {
            return other != null && other.offset > offset ? other : this;
        }
    }

    private record OpenSegment(Segment segment, LogFile file) {}

    private final Path folder;
    private final AtomicInteger requests = new AtomicInteger();
    /** Null while the log has no token. */
    private final AtomicReference<@Nullable End> safe = new AtomicReference<>();
    /** Set from before the file is created until its deletion is on disk. */
    private volatile @Nullable TokenFile file;
    /** Whether entries may depend on that file, also after a failure on another thread. Needs the flush lock. */
    private boolean hasJoined;

    /** The segment that may have entries. Needs the flush lock. */
    private @Nullable OpenSegment keptOpen;

    LogToken(Path folder) {
        this.folder = folder;
    }

    /** Everything below this is in a flushed segment or a flushed frame. Null while the log has no token. */
    @Nullable End safe() {
        return safe.get();
    }

    /** Asks for a token. A later own flush creates its file. */
    void request() {
        requests.incrementAndGet();
    }

    /**
     * Creates a token file if that is due. Needs the flush lock.
     *
     * @return whether it has. Then the caller flushes the log and its folder, and calls {@link #joined}
     */
    boolean createFile(LongSupplier tokens) {
        if (requests.get() < JOINING_FLUSH || hasJoined) {
            return false;
        }
        try {
            deleteFile(); // of a failed attempt
            TokenFile created = new TokenFile(folder, tokens.getAsLong());
            file = created;
            created.create();
            return true;
        } catch (IOException e) {
            LOG.debug("log={} cannot create a token file, and goes on flushing its own files", folder, e);
            requests.set(0);
            return false;
        }
    }

    /**
     * Rule B10: while the log has a token file, the segment that gets entries stays open. Otherwise Linux could forget
     * a failed write-back before the late flush. Call this AFTER the former segment was flushed. Needs the flush lock.
     */
    void keepOpen(Segment active) throws IOException {
        if (file != null && (keptOpen == null || keptOpen.segment() != active)) {
            closeSegment();
            keptOpen = new OpenSegment(active, active.openUncached());
        }
    }

    /** Ends {@link #keepOpen}. Needs the flush lock. */
    void closeSegment() {
        OpenSegment open = keptOpen;
        keptOpen = null;
        try {
            if (open != null) {
                open.file().close();
            }
        } catch (IOException e) {
            LOG.warn("a segment of log={} could not be closed; nothing is lost", folder, e);
        }
    }

    /** The token file and this view are on disk. Needs the flush lock. */
    void joined(LogView flushed) {
        TokenFile created = file;
        if (created != null) {
            hasJoined = true;
            safe.set(End.of(created.token(), flushed));
        }
    }

    /** The log has flushed its own files. Needs the flush lock. */
    void flushed(LogView flushed) {
        safe.updateAndGet(before ->
                before == null ? null : End.of(before.token(), flushed).orLater(before));
    }

    /** Whether the log still has the token of a copy. If not, the bytes may have changed (rule B5). */
    boolean stillHas(End copied) {
        return isSame(safe.get(), copied);
    }

    private static boolean isSame(@Nullable End now, End copied) {
        return now != null && now.token() == copied.token();
    }

    /** A frame with a copy up to this end is on disk. Returns whether it counts. */
    boolean advanceSafeEnd(End copied) {
        return isSame(safe.updateAndGet(now -> isSame(now, copied) ? copied.orLater(now) : now), copied);
    }

    /** No more copies are made. Returns whether a token file is left to be deleted. */
    boolean forget() {
        safe.set(null);
        requests.set(0);
        return file != null;
    }

    /** Call this only AFTER the log has flushed its own files. Needs the flush lock. */
    void deleteFile() throws IOException {
        TokenFile existing = file;
        if (existing != null) {
            existing.delete();
            hasJoined = false;
            file = null;
        }
    }

    /** Whether the token file is still there. A replay or the deletion of the folder may have removed it. Blocks. */
    boolean hasFile() throws IOException {
        TokenFile existing = file;
        return existing != null && existing.exists();
    }
}
