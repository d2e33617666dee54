package barnabas.tier;

import barnabas.log.LogView;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * Compares a remote segment with a local log, or with another remote segment (rules U32, U33). It downloads a block only
 * if the footer does not show that the bytes are equal. Each method blocks. Thread-safe.
 */
final class SegmentComparison {
    /** How much of a segment is compared with the local log. */
    enum Depth {
        /** Compaction changes the size, and two histories differ from their fork to their ends. */
        SIZE_AND_LAST_BLOCK,
        ALL_BLOCKS
    }

    private final RemoteReader reader;

    /** Few segments overlap, but each listing shows them again. */
    private final Map<Set<RemoteSegment>, Difference> knownPairs = new ConcurrentHashMap<>();

    SegmentComparison(RemoteReader reader) {
        this.reader = reader;
    }

    /**
     * Compares the offsets that both have.
     *
     * @throws RemoteDamageException if the object is missing or damaged
     */
    Difference withLog(RemoteSegment segment, LogView log, Depth depth) throws IOException {
        long from = Math.max(segment.baseOffset(), log.startOffset());
        long to = Math.min(segment.endOffset(), log.endOffset());
        List<Footer.Block> blocks = reader.footer(segment).blocks().stream()
                .filter(block -> block.endOffset() > from && block.firstOffset() < to)
                .toList();
        boolean isAllLocal = from == segment.baseOffset() && to == segment.endOffset();
        if (depth == Depth.SIZE_AND_LAST_BLOCK && isAllLocal && log.bytesBetween(from, to) == segment.batchBytes()) {
            blocks = blocks.subList(blocks.size() - 1, blocks.size());
        }
        Difference worst = Difference.NONE;
        for (Footer.Block block : blocks) {
            long first = Math.max(from, block.firstOffset());
            long end = Math.min(to, block.endOffset());
            if (checksum(log, first, end) != block.crc()) {
                worst = worst.orWorse(
                        Difference.between(headers(log, first, end), headers(segment, block, first, end)));
            }
        }
        return worst;
    }

    /** Compares the last block that two overlapping segments share. One that cannot be read shows no difference. */
    Difference between(RemoteSegment one, RemoteSegment other) throws IOException {
        if (one.equals(other)) {
            return Difference.NONE;
        }
        Set<RemoteSegment> pair = Set.of(one, other);
        Difference difference = knownPairs.get(pair);
        if (difference == null) {
            difference = compare(one, other);
            knownPairs.put(pair, difference);
        }
        return difference;
    }

    private Difference compare(RemoteSegment one, RemoteSegment other) throws IOException {
        RemoteSegment shorter = one.endOffset() <= other.endOffset() ? one : other;
        RemoteSegment longer = one.endOffset() <= other.endOffset() ? other : one;
        long end = shorter.endOffset();
        int lowestEpoch = (end == longer.endOffset() ? longer.end() : longer.base()).epoch();
        if (shorter.end().epoch() < lowestEpoch
                || shorter.end().epoch() > longer.end().epoch()) {
            return Difference.EPOCH;
        }
        try {
            Footer.Block ofOne = reader.footer(one).blockAt(end - 1);
            Footer.Block ofOther = reader.footer(other).blockAt(end - 1);
            if (ofOne.crc() == ofOther.crc() && ofOne.bytes() == ofOther.bytes()) {
                return Difference.NONE;
            }
            long first = Math.max(ofOne.firstOffset(), ofOther.firstOffset());
            return Difference.between(headers(one, ofOne, first, end), headers(other, ofOther, first, end));
        } catch (RemoteDamageException reportedByItsReaders) {
            return Difference.NONE;
        }
    }

    private static int checksum(LogView log, long from, long to) throws IOException {
        CRC32C crc = new CRC32C();
        log.forEachBatch(from, (header, content) -> {
            if (header.baseOffset() < to) {
                crc.update(content.read());
            }
            return header.nextOffset() < to;
        });
        return (int) crc.getValue();
    }

    private static List<BatchHeader> headers(LogView log, long from, long to) throws IOException {
        List<BatchHeader> headers = new ArrayList<>();
        log.forEachHeader(from, header -> header.baseOffset() < to && headers.add(header));
        return headers;
    }

    private List<BatchHeader> headers(RemoteSegment segment, Footer.Block block, long from, long to)
            throws IOException {
        List<BatchHeader> headers = new ArrayList<>();
        RecordBatches.forEachHeader(reader.block(segment, block), (header, position) -> {
            if (header.nextOffset() > from && header.baseOffset() < to) {
                headers.add(header);
            }
        });
        return headers;
    }
}
