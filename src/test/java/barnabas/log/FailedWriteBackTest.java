package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rule B10: the late flush learns of a failed write-back, also if a broker has more files than it keeps open. */
class FailedWriteBackTest extends FlushLogFixture {
    private static final int OPEN_MAX = 2;

    /** A path for each open descriptor. */
    private final List<Path> descriptors = new ArrayList<>();
    /** As in Linux, a file's next flush reports its failure, unless its last descriptor is closed before. */
    private final Set<Path> failedWriteBacks = new HashSet<>();

    private final SegmentFiles files = new SegmentFiles(OPEN_MAX, this::openFile);

    private LogFile openFile(Path path, boolean writable) throws IOException {
        LogFile opened = ChannelFile.open(path, writable);
        descriptors.add(path);
        return new ForwardingFile(opened) {
            @Override
            public void force() throws IOException {
                if (failedWriteBacks.remove(path)) {
                    throw new IOException("Input/output error");
                }
                file.force();
            }

            @Override
            public void close() throws IOException {
                descriptors.remove(path);
                failedWriteBacks.retainAll(descriptors);
                file.close();
            }
        };
    }

    @Override
    PartitionLog open(int partition) throws IOException {
        return process.open(folder(partition), 0, files);
    }

    private void assertThatAFailureOutlastsOtherLogs(PartitionLog log) throws IOException {
        writeFrames(log, 1);
        failedWriteBacks.add(log.view().activeSegment().path());
        for (int other = 1; other <= 2 * OPEN_MAX; other++) {
            joined(other);
        }

        assertThatThrownBy(log::flush).isInstanceOf(LogFailedException.class);
        assertThat(hasTokenFile(0)).isTrue();
    }

    @Test
    void theFailureOutlastsTheUseOfOtherLogs() throws IOException {
        assertThatAFailureOutlastsOtherLogs(joined(0));
    }

    @Test
    void theSameHoldsForANewSegment() throws IOException {
        PartitionLog log = joined(0);
        while (log.view().segments().length == 1) {
            appendSafely(log, 7_000);
        }
        assertThatAFailureOutlastsOtherLogs(log);
    }

    @Test
    void aLogThatRestsHasNoOpenFile() throws IOException {
        PartitionLog log = joined(0);
        log.prepareSizeRetention(0);
        log.prepareSizeRetention(0);

        assertThat(descriptors).isEmpty();
    }

    @Test
    void aFailedLogHasNoOpenFileWhenItIsClosed() throws IOException {
        PartitionLog log = joined(0);
        assertThatAFailureOutlastsOtherLogs(log);
        log.close();

        assertThat(descriptors).doesNotContain(segment(0));
    }
}
