package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.Batches;
import barnabas.log.ClosedSegment;
import barnabas.log.LogOptions;
import barnabas.log.Logs;
import barnabas.log.PartitionLog;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.DirectoryStore;
import barnabas.tier.SegmentComparison.Depth;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decision 56: how long a new leader compares 1 GiB of remote segments with a log that is not in the page cache. */
@Tag("bench")
class AdoptionCostTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(1, 2));
    private static final int SEGMENTS = 8;
    private static final int TURNS = 5;

    @TempDir
    private Path folder;

    @TempDir
    private Path root;

    private final List<RemoteSegment> uploaded = new ArrayList<>();

    @Test
    void theLastBlockCostsAFractionOfAllBlocks() throws Exception {
        RemoteReader reader = new RemoteReader(new DirectoryStore(root), new StoreKeys("cluster"), ORDERS);
        try (PartitionLog log =
                Logs.open(folder, LogOptions.DEFAULT.withSegmentBytes(Upload.Sizes.DEFAULT.segmentBytes()), 0)) {
            fillAndUpload(log, reader);
            List<Double> ratios = new ArrayList<>();
            for (int turn = 0; turn < TURNS; turn++) {
                double all = secondsToCompare(log, reader, Depth.ALL_BLOCKS);
                double last = secondsToCompare(log, reader, Depth.SIZE_AND_LAST_BLOCK);
                System.out.printf("all blocks: %.3f s, size and last block: %.3f s%n", all, last);
                ratios.add(all / last);
            }
            assertThat(ratios.stream().sorted().toList().get(TURNS / 2)).isGreaterThan(5);
        }
    }

    private void fillAndUpload(PartitionLog log, RemoteReader reader) throws Exception {
        while (ClosedSegment.allFrom(log.view(), 0).size() < SEGMENTS) {
            log.append(Batches.one(log.endOffset(), 1, 16, 1000), log.endOffset());
        }
        log.flush();
        LeaderEpochs epochs = new LeaderEpochs(Position.START, new TreeMap<>(Map.of(0L, 1)), 1);
        for (long from = 0;
                uploaded.size() < SEGMENTS;
                from = uploaded.getLast().endOffset()) {
            Upload upload = Upload.prepare(ORDERS, log.view(), from, epochs, 0, Upload.Sizes.DEFAULT, 0);
            reader.store().put(reader.keys().folder(ORDERS) + upload.segment().name(), upload);
            uploaded.add(upload.segment());
        }
    }

    private double secondsToCompare(PartitionLog log, RemoteReader reader, Depth depth) throws Exception {
        for (ClosedSegment segment : ClosedSegment.allFrom(log.view(), 0)) {
            Process evict = new ProcessBuilder("dd", "if=" + segment.file(), "iflag=nocache", "count=0").start();
            assertThat(evict.waitFor()).isZero();
        }
        long began = System.nanoTime();
        for (RemoteSegment segment : uploaded) {
            assertThat(new SegmentComparison(reader).withLog(segment, log.view(), depth))
                    .isEqualTo(Difference.NONE);
        }
        return (System.nanoTime() - began) / 1e9;
    }
}
