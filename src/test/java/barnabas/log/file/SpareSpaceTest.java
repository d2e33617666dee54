package barnabas.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareSpaceTest {
    @TempDir
    Path folder;

    private final AtomicInteger steps = new AtomicInteger();
    private Path file;
    private SpareSpace spare;

    @BeforeEach
    void keep() {
        file = folder.resolve("spare");
        spare = new SpareSpace(folder, "spare");
        spare.reserve();
        assertThat(file).hasSize(SpareSpace.BYTES);
    }

    /** A step that fails because of a full disk until the spare file is deleted. */
    private void write() throws IOException {
        steps.incrementAndGet();
        if (Files.exists(file)) {
            throw new IOException("No space left on device");
        }
    }

    @Test
    void onAFullDiskTheSpareFileIsDeletedAndTheStepRepeated() throws IOException {
        spare.runWithReserve(this::write);
        assertThat(steps).hasValue(2);
        assertThat(file).doesNotExist();
        spare.reserve();
        assertThat(file).as("created again for the next time").hasSize(SpareSpace.BYTES);
    }

    @Test
    void anotherFailureDoesNotDeleteTheSpareFile() {
        assertThatThrownBy(() -> spare.runWithReserve(() -> {
                    throw new IOException("Input/output error");
                }))
                .hasMessage("Input/output error");
        assertThat(file).exists();
    }
}
