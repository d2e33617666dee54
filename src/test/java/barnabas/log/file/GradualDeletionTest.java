package barnabas.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualDeletionTest {
    private static final int BYTES = 5_000_000;

    @TempDir
    Path root;

    private final GradualDeletion deletion = new GradualDeletion();

    @Test
    void itShrinksFilesButSparesThoseThatHaveAnotherName() throws IOException {
        Path folder = Files.createDirectory(root.resolve("orders-0"));
        Path only = Files.write(folder.resolve("only"), new byte[BYTES]);
        Path backup = Files.write(root.resolve("backup"), new byte[BYTES]);
        Path elsewhere = Files.write(root.resolve("elsewhere"), new byte[BYTES]);
        Files.createLink(folder.resolve("hard"), backup);
        Files.createSymbolicLink(folder.resolve("symbolic"), elsewhere);

        deletion.shrinkFiles(Files.createSymbolicLink(root.resolve("linked"), folder), Runnable::run);
        assertThat(only).hasSize(BYTES);

        deletion.shrinkFiles(folder, Runnable::run);
        assertThat(only).hasSize(GradualDeletion.STEP_BYTES);
        assertThat(backup).hasSize(BYTES);
        assertThat(elsewhere).hasSize(BYTES);
    }

    @Test
    void aPauseIsAsLongAsItsStepButDoesNotRepeatAStandstill() {
        assertThat(GradualDeletion.pauseAfter(3_000_000)).isEqualTo(3_000_000);
        assertThat(GradualDeletion.pauseAfter(TimeUnit.MINUTES.toNanos(2))).isLessThan(TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void largeReplicasShareOneThreadAndSmallOnesDoNotWait() throws IOException {
        Deque<Runnable> tasks = new ArrayDeque<>();
        CompletionStage<Void> first = deletion.shrinkFiles(replica("orders-0", BYTES), tasks::add);
        CompletionStage<Void> second = deletion.shrinkFiles(replica("orders-1", BYTES), tasks::add);

        assertThat(deletion.shrinkFiles(replica("orders-2", 1), tasks::add)).isCompleted();
        for (CompletionStage<Void> next : List.of(first, second)) {
            assertThat(tasks).hasSize(1);
            assertThat(next).isNotDone();
            tasks.remove().run();
            assertThat(next).isCompleted();
        }
    }

    private Path replica(String name, int bytes) throws IOException {
        Path folder = Files.createDirectory(root.resolve(name));
        Files.write(folder.resolve("segment"), new byte[bytes]);
        return folder;
    }
}
