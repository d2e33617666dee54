package barnabas.tier;

import barnabas.log.AbortedTransaction;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition's records from what is loaded of the store (rules U10 to U14). No method blocks: what is missing
 * begins to load, and the method throws a {@link NotLoadedException}. It never skips damage or a gap. Thread-safe.
 */
public final class CachedReads {

    /**
     * What a fetch may get.
     *
     * @param endOffset only batches that end at or below it
     * @param minOneBatch whether the first batch may exceed {@code maxBytes}
     * @param forClients whether Raft's control batches are left out
     */
    public record Limits(long endOffset, int maxBytes, boolean minOneBatch, boolean forClients) {}

    /**
     * Whole batches of one block.
     *
     * @param aborted the transactions that overlap them (rule U11)
     * @param nextOffset where to read on. Without batches, it is above the requested offset if some were left out
     */
    public record Batches(ByteBuffer bytes, List<AbortedTransaction> aborted, long nextOffset) {}

    private final TieredStorage shared;
    private final RemoteReader reader;
    private final ListingCache list;
    private final Runnable wake;
    private final ReadAhead readAhead;
    private final KnownDamage knownDamage;
    private final ReaderWaits waits = new ReaderWaits(System::nanoTime);

    CachedReads(TieredStorage shared, RemoteReader reader, ListingCache list, KnownDamage knownDamage, Runnable wake) {
        this.shared = shared;
        this.reader = reader;
        this.list = list;
        this.knownDamage = knownDamage;
        this.wake = wake;
        this.readAhead = new ReadAhead(shared, reader);
    }

    /** The segments in the store. */
    public RemoteLog log() throws NotLoadedException {
        RemoteLog known = list.known();
        if (known == null) {
            list.loadSoon(shared.loads(), wake);
            throw new NotLoadedException();
        }
        return known;
    }

    /** Reads from an offset below the local start. The bytes are a copy. */
    public Batches read(long offset, Limits limits) throws NotLoadedException, RemoteDamageException {
        RemoteSegment segment = segmentAt(offset);
        Footer footer = footer(segment, offset);
        Footer.Block block = footer.blockAt(offset);
        Selection chosen = new Selection(offset, limits);
        LoadCache.Key key = key(segment, block);
        Footer.Block piece =
                shared.blocks().has(key) ? null : shared.unfinishedBlocks().pieceAt(key, offset);
        if (piece == null) {
            readBlock(segment, block, chosen);
        } else {
            readPiece(segment, piece, chosen);
        }
        if (chosen.nextOffset >= block.endOffset()) {
            shared.unfinishedBlocks().remove(key);
        }
        List<AbortedTransaction> aborted = footer.aborted().stream()
                .filter(each -> each.lastOffset() >= offset && each.firstOffset() < chosen.nextOffset)
                .toList();
        return new Batches(chosen.copy(), aborted, chosen.nextOffset);
    }

    private void readBlock(RemoteSegment segment, Footer.Block block, Selection chosen)
            throws NotLoadedException, RemoteDamageException {
        LoadedBlock loaded = block(segment, block, chosen.nextOffset);
        loaded.forEach(chosen.nextOffset, chosen::add);
        if (chosen.isDoneWith(block)) {
            release(segment, block);
        }
        if (chosen.nextOffset < block.endOffset()) {
            shared.unfinishedBlocks().add(key(segment, block), block, loaded); // it may have been loaded ahead
        } else if (chosen.limits.forClients()) {
            readAhead.after(block, log(), list.offsets().localStart());
        }
    }

    /** The block has had to give way before its reader was done. So the reader is slow, and needs no read-ahead. */
    private void readPiece(RemoteSegment segment, Footer.Block piece, Selection chosen)
            throws NotLoadedException, RemoteDamageException {
        fromCache(
                        shared.pieces(),
                        segment,
                        piece,
                        chosen.nextOffset,
                        () -> new LoadedBlock(reader.block(segment, piece)))
                .forEach(chosen.nextOffset, chosen::add);
        if (chosen.isDoneWith(piece)) {
            shared.pieces().release(key(segment, piece));
        }
    }

    /** Null unless a reader has waited long (rule U36). */
    @Nullable ReaderWait longestWait() {
        return waits.longest();
    }

    /** Collects the batches of one response. */
    private static final class Selection {
        private final Limits limits;
        private final List<ByteBuffer> batches = new ArrayList<>();
        private int bytes;
        private long nextOffset;

        Selection(long offset, Limits limits) {
            this.nextOffset = offset;
            this.limits = limits;
        }

        boolean add(BatchHeader header, ByteBuffer batch) {
            boolean isLeftOut = limits.forClients() && header.isRaftControl();
            boolean fits = bytes + header.sizeInBytes() <= limits.maxBytes() || (bytes == 0 && limits.minOneBatch());
            if (header.nextOffset() > limits.endOffset() || !(isLeftOut || fits)) {
                return false;
            }
            if (!isLeftOut) {
                batches.add(batch);
                bytes += header.sizeInBytes();
            }
            nextOffset = header.nextOffset();
            return true;
        }

        /** The console and dead letters seldom read on. */
        boolean isDoneWith(Footer.Block block) {
            return nextOffset >= block.endOffset() || !limits.forClients();
        }

        ByteBuffer copy() {
            ByteBuffer all = ByteBuffer.allocate(bytes);
            batches.forEach(all::put);
            return all.flip();
        }
    }

    /** The newest timestamp in the segment of an offset. It loads nothing but the list (rule U14). */
    public OptionalLong estimateTime(long offset) {
        try {
            RemoteSegment segment = log().at(offset);
            return segment == null || segment.newestMs() < 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(segment.newestMs());
        } catch (NotLoadedException later) {
            return OptionalLong.empty();
        }
    }

    RemoteSegment segmentAt(long offset) throws NotLoadedException, RemoteDamageException {
        RemoteLog log;
        try {
            log = log();
        } catch (NotLoadedException later) {
            throw reportedAsWait(later, offset);
        }
        RemoteSegment segment = log.at(offset);
        if (segment == null) {
            RemoteLog.Gap gap = log.gaps(
                            offset, Math.max(offset + 1, list.offsets().localStart()))
                    .get(0);
            throw reported(new RemoteDamageException(list.describe(gap)), offset);
        }
        return segment;
    }

    Footer footer(RemoteSegment segment, long forOffset) throws NotLoadedException, RemoteDamageException {
        LoadCache.Key key = LoadCache.Key.ofFooter(reader.partition(), segment);
        try {
            Footer footer = shared.footers()
                    .get(key, RemoteReader.decodedFooterBytes(segment), () -> reader.footer(segment), wake);
            shared.footers().release(key);
            return footer;
        } catch (NotLoadedException later) {
            throw reportedAsWait(later, forOffset);
        } catch (RemoteDamageException damage) {
            throw reported(damage, forOffset);
        }
    }

    LoadedBlock block(RemoteSegment segment, Footer.Block block, long forOffset)
            throws NotLoadedException, RemoteDamageException {
        return fromCache(shared.blocks(), segment, block, forOffset, () -> {
            LoadedBlock loaded = new LoadedBlock(reader.block(segment, block));
            // Its turn in the cache can be over before a slow reader comes back.
            shared.unfinishedBlocks().add(key(segment, block), block, loaded);
            return loaded;
        });
    }

    private LoadedBlock fromCache(
            LoadCache<LoadedBlock> cache,
            RemoteSegment segment,
            Footer.Block range,
            long forOffset,
            Callable<LoadedBlock> load)
            throws NotLoadedException, RemoteDamageException {
        try {
            LoadedBlock loaded = cache.get(key(segment, range), range.bytes(), load, wake);
            waits.onAnswered(forOffset);
            return loaded;
        } catch (NotLoadedException later) {
            throw reportedAsWait(later, forOffset);
        } catch (RemoteDamageException damage) {
            throw reported(damage, Math.max(forOffset, range.firstOffset()));
        }
    }

    private NotLoadedException reportedAsWait(NotLoadedException later, long offset) {
        waits.onNotLoaded(offset, later.waitsFor());
        return later;
    }

    void release(RemoteSegment segment, Footer.Block block) {
        shared.blocks().release(key(segment, block));
    }

    private LoadCache.Key key(RemoteSegment segment, Footer.Block block) {
        return new LoadCache.Key(reader.partition(), segment, block.position());
    }

    /** Lists again, because another object may have these offsets, or an operator may have brought this one back. */
    private RemoteDamageException reported(RemoteDamageException damage, long offset) throws NotLoadedException {
        waits.onAnswered(offset);
        if (offset < list.offsets().logStart()) {
            throw new NotLoadedException(); // it was deleted meanwhile, which the next read finds out
        }
        list.loadSoon(shared.loads(), wake);
        knownDamage.add(offset, damage);
        shared.reportDamage(reader.partition(), damage);
        return damage;
    }
}
