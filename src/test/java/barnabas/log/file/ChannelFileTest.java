package barnabas.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelFileTest {
    private static final int LARGE = 20 << 20;

    @TempDir
    Path folder;

    private static long direct(ToLongFunction<BufferPoolMXBean> measure) {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(measure)
                .sum();
    }

    private static void writeAll(LogFile file, ByteBuffer... buffers) throws IOException {
        long position = 0;
        int first = 0;
        while (first < buffers.length) {
            position += file.write(buffers, first, buffers.length - first, position);
            while (first < buffers.length && !buffers[first].hasRemaining()) {
                first++;
            }
        }
    }

    /** The JDK keeps a direct buffer for each thread, as large as the thread's largest read or write. */
    @Test
    void largeReadsAndWritesUseLittleDirectMemory() throws IOException {
        byte[] bytes = new byte[LARGE];
        new Random(1).nextBytes(bytes);
        ByteBuffer small = ByteBuffer.wrap(bytes, 0, 1_000);
        ByteBuffer large = ByteBuffer.wrap(bytes, 1_000, LARGE - 1_001);
        ByteBuffer last = ByteBuffer.wrap(bytes, LARGE - 1, 1);
        long before = direct(BufferPoolMXBean::getMemoryUsed);
        Path path = folder.resolve("file");
        try (LogFile file = ChannelFile.open(path, true)) {
            writeAll(file, small, large, last);
        }
        ByteBuffer read = ByteBuffer.allocate(LARGE + 10);
        try (LogFile file = ChannelFile.open(path, false)) {
            file.read(read, 0);
        }
        assertThat(direct(BufferPoolMXBean::getMemoryUsed) - before).isLessThan(2 << 20);
        assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(bytes));
    }

    @Test
    void aWriteOfManyBatchesLeavesFewDirectBuffers() throws IOException {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        ByteBuffer[] batches = new ByteBuffer[1000];
        Arrays.setAll(batches, i -> ByteBuffer.wrap(bytes, 100 * i, 100));
        long before = direct(BufferPoolMXBean::getCount);

        Path path = folder.resolve("file");
        try (LogFile file = ChannelFile.open(path, true)) {
            file.writeFully(batches, 0);
        }

        assertThat(direct(BufferPoolMXBean::getCount) - before).isLessThan(200);
        assertThat(path).hasBinaryContent(bytes);
    }
}
