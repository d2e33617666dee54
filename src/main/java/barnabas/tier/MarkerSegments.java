package barnabas.tier;

import barnabas.records.RecordBatches;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds out which segments without a timestamp have only markers, and no records (rule U17). Their names do not tell
 * them from segments whose records have no timestamps. No method blocks. Thread-safe.
 */
final class MarkerSegments {
    private static final int SEGMENTS_PER_TURN = 100;
    private static final int REMEMBERED_MAX = 10_000;

    private final RemoteReader reader;
    private final StoreThreads threads;
    private final Map<String, Boolean> hasOnlyMarkersByName = new ConcurrentHashMap<>();
    private final AtomicBoolean isReading = new AtomicBoolean();

    MarkerSegments(RemoteReader reader, StoreThreads threads) {
        this.reader = reader;
        this.threads = threads;
    }

    /** If it is not known yet, this begins to read the segment and those like it that follow in the log. */
    boolean isKnownToHaveOnlyMarkers(RemoteSegment segment, RemoteLog log) {
        Boolean lacksRecords = hasOnlyMarkersByName.get(segment.name());
        if (lacksRecords == null && isReading.compareAndSet(false, true)) {
            List<RemoteSegment> untimed = log.from(segment.baseOffset()).segments().stream()
                    .takeWhile(each -> each.newestMs() < 0)
                    .limit(SEGMENTS_PER_TURN)
                    .toList();
            threads.call(() -> readUntilRecords(untimed)).whenComplete((result, failure) -> isReading.set(false));
        }
        return Boolean.TRUE.equals(lacksRecords);
    }

    private boolean readUntilRecords(List<RemoteSegment> segments) throws IOException {
        if (hasOnlyMarkersByName.size() > REMEMBERED_MAX) {
            hasOnlyMarkersByName.clear();
        }
        for (RemoteSegment segment : segments) {
            boolean lacksRecords = hasOnlyMarkers(segment);
            hasOnlyMarkersByName.put(segment.name(), lacksRecords);
            if (!lacksRecords) {
                return false;
            }
        }
        return true;
    }

    private boolean hasOnlyMarkers(RemoteSegment segment) throws IOException {
        AtomicBoolean hasRecords = new AtomicBoolean();
        for (Footer.Block block : reader.footer(segment).blocks()) {
            RecordBatches.forEachHeader(
                    reader.block(segment, block),
                    (header, position) -> hasRecords.compareAndSet(false, !header.isControl()));
            if (hasRecords.get()) {
                return false;
            }
        }
        return true;
    }
}
