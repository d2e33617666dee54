package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
    private final List<Runnable> calls = new ArrayList<>();

    /** A file system of 1,000 bytes. 300 are used, and 200 are reserved for root. */
    static File disk() {
        return new File("data") {
            @Override
            public long getTotalSpace() {
                return 1000;
            }

            @Override
            public long getFreeSpace() {
                return 700;
            }

            @Override
            public long getUsableSpace() {
                return 500;
            }
        };
    }

    private Optional<DiskSpace.Space> read(File folder) {
        CompletableFuture<Optional<DiskSpace.Space>> read =
                new DiskSpace(folder, calls::add, Duration.ofMinutes(1)).read().toCompletableFuture();
        calls.forEach(Runnable::run);
        return read.join();
    }

    @Test
    void reservedBlocksDoNotBelongToTheSize() {
        assertThat(read(disk())).contains(new DiskSpace.Space(800, 500));
    }

    @Test
    void aFolderThatIsGoneHasNoSize(@TempDir Path folder) {
        assertThat(read(folder.resolve("gone").toFile())).isEmpty();
    }

    @Test
    void aDiskThatHangsIsAskedOnceAndAgainWhenItHasAnswered() {
        DiskSpace space = new DiskSpace(disk(), calls::add, Duration.ofMillis(1));
        assertThat(space.read().toCompletableFuture().join()).isEmpty();
        assertThat(space.read().toCompletableFuture()).isCompletedWithValue(Optional.empty());
        assertThat(calls).hasSize(1);

        calls.get(0).run();
        space.read();
        assertThat(calls).hasSize(2);
    }
}
