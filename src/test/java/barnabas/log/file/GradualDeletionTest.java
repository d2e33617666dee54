package barnabas.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualDeletionTest {
    private static final int BYTES = 5_000_000;

    @TempDir
    Path root;

    @Test
    void itShrinksFilesButSparesThoseThatHaveAnotherName() throws IOException {
        Path folder = Files.createDirectory(root.resolve("orders-0"));
        Path only = Files.write(folder.resolve("only"), new byte[BYTES]);
        Path backup = Files.write(root.resolve("backup"), new byte[BYTES]);
        Path elsewhere = Files.write(root.resolve("elsewhere"), new byte[BYTES]);
        Files.createLink(folder.resolve("hard"), backup);
        Files.createSymbolicLink(folder.resolve("symbolic"), elsewhere);

        GradualDeletion.shrinkFiles(Files.createSymbolicLink(root.resolve("linked"), folder));
        assertThat(only).hasSize(BYTES);

        GradualDeletion.shrinkFiles(folder);
        assertThat(only).hasSize(GradualDeletion.STEP_BYTES);
        assertThat(backup).hasSize(BYTES);
        assertThat(elsewhere).hasSize(BYTES);
    }

    @Test
    void aPauseIsAsLongAsItsStepButDoesNotRepeatAStandstill() {
        assertThat(GradualDeletion.pauseAfter(3_000_000)).isEqualTo(3_000_000);
        assertThat(GradualDeletion.pauseAfter(TimeUnit.MINUTES.toNanos(2))).isLessThan(TimeUnit.SECONDS.toNanos(1));
    }
}
