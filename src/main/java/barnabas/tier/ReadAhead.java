package barnabas.tier;

import barnabas.store.StoreException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the next blocks for a partition's readers that read in order (rule U13). A reader is known by the offset at
 * which it goes on. No method blocks. Thread-safe.
 */
final class ReadAhead {
    private static final int BLOCKS_MAX = 8;
    private static final int READERS_MAX = 16;

    private final TieredStorage shared;
    private final RemoteReader reader;

    /** How many blocks each reader has read in order, by its next offset. The least recent one is first. */
    private final Map<Long, Integer> streaks = new LinkedHashMap<>();

    ReadAhead(TieredStorage shared, RemoteReader reader) {
        this.shared = shared;
        this.reader = reader;
    }

    /** A reader has reached the end of a block. Footers load twice as far ahead, because blocks wait for them. */
    void after(Footer.Block finished, RemoteLog log, long localStart) {
        int wanted = extendStreak(finished);
        int ahead = 0;
        long offset = finished.endOffset();
        while (offset < localStart && ahead < 2 * wanted) {
            RemoteSegment segment = log.at(offset);
            if (segment == null) {
                return;
            }
            Footer footer = loadFooter(segment);
            if (footer == null) {
                ahead += 1 + segment.batchBytes() / shared.sizes().blockBytes();
            } else {
                for (Footer.Block block : footer.blocks()) {
                    if (block.firstOffset() >= offset && ahead++ < wanted) {
                        loadBlock(segment, block);
                    }
                }
            }
            offset = segment.endOffset();
        }
    }

    private synchronized int extendStreak(Footer.Block finished) {
        int streak = Math.min(BLOCKS_MAX, 1 + Objects.requireNonNullElse(streaks.remove(finished.firstOffset()), 0));
        streaks.put(finished.endOffset(), streak);
        if (streaks.size() > READERS_MAX) {
            streaks.remove(streaks.keySet().iterator().next());
        }
        return streak;
    }

    private @Nullable Footer loadFooter(RemoteSegment segment) {
        return shared.footers()
                .loadAhead(
                        LoadCache.Key.ofFooter(reader.partition(), segment),
                        RemoteReader.decodedFooterBytes(segment),
                        () -> reader.footer(segment));
    }

    private void loadBlock(RemoteSegment segment, Footer.Block block) {
        shared.blocks()
                .loadAhead(new LoadCache.Key(reader.partition(), segment, block.position()), block.bytes(), () -> {
                    try {
                        return new LoadedBlock(reader.block(segment, block));
                    } catch (StoreException failed) {
                        endStreaks();
                        throw failed;
                    }
                });
    }

    /** A store that fails gets only the requests that readers wait for. */
    private synchronized void endStreaks() {
        streaks.clear();
    }
}
