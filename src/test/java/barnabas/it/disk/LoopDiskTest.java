package barnabas.it.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopDiskTest {
    @Test
    void aPowerCutKeepsOnlyWhatWasFlushed(@TempDir Path folder) throws IOException {
        try (LoopDisk disk = LoopDisk.mount(folder, 64)) {
            LoopDisk.Writes before = disk.writes();
            Path file = Files.write(folder.resolve("file"), new byte[100_000], CREATE, WRITE, SYNC);
            assertThat(disk.writes().since(before).bytes()).isGreaterThanOrEqualTo(100_000);
            Files.write(file, new byte[50_000], APPEND);

            disk.cutPower();

            assertThat(file).hasSize(100_000);
        }
        assertThat(folder).isEmptyDirectory();
    }
}
