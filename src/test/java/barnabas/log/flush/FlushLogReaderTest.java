package barnabas.log.flush;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlushLogReaderTest {
    private static final long SALT = 7;
    private static final int FRAMES = 7;
    private static final int ENTRY_BYTES = 3 << 20;

    @Test
    void framesAcrossTheEndOfAWindowArriveOnceAndWhole(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("flush-0.log");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(FlushLogFormat.header(SALT));
            for (int token = 0; token < FRAMES; token++) {
                file.write(frame(token));
            }
        }
        List<Long> intact = new ArrayList<>();

        try (LogFile file = ChannelFile.open(path, false)) {
            Optional<String> damage = Frames.read(file, entry -> {
                if (entry.bytes().equals(bytes(entry.token()))) {
                    intact.add(entry.token());
                }
            });
            assertThat(damage).isEmpty();
        }

        assertThat(intact).isEqualTo(LongStream.range(0, FRAMES).boxed().toList());
    }

    private static ByteBuffer frame(long token) {
        ByteBuffer frame =
                ByteBuffer.allocate(FlushLogFormat.FRAME_BYTES_MAX).position(FlushLogFormat.FRAME_HEAD_BYTES);
        FlushLogFormat.putEntryHead(frame, token, 0, 0, ENTRY_BYTES);
        return FlushLogFormat.seal(frame.put(bytes(token)), SALT);
    }

    private static ByteBuffer bytes(long token) {
        byte[] bytes = new byte[ENTRY_BYTES];
        new SplittableRandom(token).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
