package barnabas.tier;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the pieces of the blocks that were loaded, and not read to their end (rule U13). The footer has only the
 * CRC of a whole block. With those of its pieces, a slow reader can go on without loading the block again. Thread-safe.
 */
final class UnfinishedBlocks {
    private static final int PIECES_PER_BLOCK = 16;

    private final int blocksMax;
    private final int pieceBytes;

    /** The least recently used one is first. */
    private final Map<LoadCache.Key, List<Footer.Block>> pieces = new LinkedHashMap<>(16, 0.75f, true);

    UnfinishedBlocks(int blocksMax, int blockBytes) {
        this.blocksMax = blocksMax;
        this.pieceBytes = blockBytes / PIECES_PER_BLOCK;
    }

    void add(LoadCache.Key key, Footer.Block block, LoadedBlock loaded) {
        if (piecesOf(key).isEmpty()) {
            put(key, loaded.cutIntoPieces(block, pieceBytes));
        }
    }

    private synchronized void put(LoadCache.Key key, List<Footer.Block> cut) {
        pieces.put(key, cut);
        if (pieces.size() > blocksMax) {
            pieces.remove(pieces.keySet().iterator().next());
        }
    }

    synchronized void remove(LoadCache.Key key) {
        pieces.remove(key);
    }

    /** Null unless the block is unfinished. */
    Footer.@Nullable Block pieceAt(LoadCache.Key key, long offset) {
        return piecesOf(key).stream()
                .filter(piece -> piece.endOffset() > offset)
                .findFirst()
                .orElse(null);
    }

    private synchronized List<Footer.Block> piecesOf(LoadCache.Key key) {
        return pieces.getOrDefault(key, List.of());
    }
}
