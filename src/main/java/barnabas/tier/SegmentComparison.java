package barnabas.tier;

import barnabas.log.AbortedBatches;
import barnabas.log.AbortedTransaction;
import barnabas.log.LogView;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Compares a remote segment with a local log, or with another remote segment (rules U32, U33). It downloads a block
 * only if the footer does not show that the bytes are equal. Each method blocks. Thread-safe.
 */
final class SegmentComparison {
    /** How much of a segment is compared with the local log. */
    enum Depth {
        /** Compaction changes the size, and two histories differ from their fork to their ends. */
        SIZE_AND_LAST_BLOCK,
        ALL_BLOCKS
    }

    /** The batches that both copies have. */
    @FunctionalInterface
    private interface SharedBatches {
        List<BatchHeader> read() throws IOException;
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
        Footer footer = reader.footer(segment);
        List<Footer.Block> blocks = footer.blocks().stream()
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
        return worst != Difference.NONE
                ? worst
                : compareTransactions(
                        footer.aborted(), log.abortedTransactions(from, to), from, to, () -> headers(log, from, to));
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
            Footer ofShorter = reader.footer(shorter);
            Footer ofLonger = reader.footer(longer);
            long from = Math.max(one.baseOffset(), other.baseOffset());
            SharedBatches shared = () -> {
                Set<BatchHeader> inLonger = Set.copyOf(headers(longer, ofLonger, from, end));
                return headers(shorter, ofShorter, from, end).stream()
                        .filter(inLonger::contains)
                        .toList();
            };
            return compareTransactions(ofShorter.aborted(), ofLonger.aborted(), from, end, shared)
                    .orWorse(compareBlocks(shorter, ofShorter.blockAt(end - 1), longer, ofLonger.blockAt(end - 1)));
        } catch (RemoteDamageException reportedByItsReaders) {
            return Difference.NONE;
        }
    }

    /** @param ofShorter ends where the comparison ends */
    private Difference compareBlocks(
            RemoteSegment shorter, Footer.Block ofShorter, RemoteSegment longer, Footer.Block ofLonger)
            throws IOException {
        if (ofShorter.crc() == ofLonger.crc() && ofShorter.bytes() == ofLonger.bytes()) {
            return Difference.NONE;
        }
        long from = Math.max(ofShorter.firstOffset(), ofLonger.firstOffset());
        long to = ofShorter.endOffset();
        return Difference.between(headers(shorter, ofShorter, from, to), headers(longer, ofLonger, from, to));
    }

    /**
     * Two histories can have the same batches, and end their transaction differently behind them. Readers go by the
     * footer then. The lists alone can also differ in transactions that have no batch between these offsets.
     */
    private static Difference compareTransactions(
            List<AbortedTransaction> one, List<AbortedTransaction> other, long from, long to, SharedBatches shared)
            throws IOException {
        if (firstOffsetsOfAborted(one, from, to).equals(firstOffsetsOfAborted(other, from, to))) {
            return Difference.NONE;
        }
        AbortedBatches ofOne = new AbortedBatches(one);
        AbortedBatches ofOther = new AbortedBatches(other);
        // A batch that compaction has emptied may have left the list of aborted transactions.
        return shared.read().stream()
                        .filter(batch -> !batch.hasGaps())
                        .anyMatch(batch -> ofOne.contains(batch) != ofOther.contains(batch))
                ? Difference.BYTES
                : Difference.NONE;
    }

    /** The first offsets of the transactions that reach into a range. */
    private static Set<Long> firstOffsetsOfAborted(List<AbortedTransaction> aborted, long from, long to) {
        return aborted.stream()
                .filter(each -> each.firstOffset() < to && each.lastOffset() >= from)
                .map(AbortedTransaction::firstOffset)
                .collect(Collectors.toSet());
    }

    private List<BatchHeader> headers(RemoteSegment segment, Footer footer, long from, long to) throws IOException {
        List<BatchHeader> headers = new ArrayList<>();
        for (Footer.Block block : footer.blocks()) {
            if (block.endOffset() > from && block.firstOffset() < to) {
                headers.addAll(headers(segment, block, from, to));
            }
        }
        return headers;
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
