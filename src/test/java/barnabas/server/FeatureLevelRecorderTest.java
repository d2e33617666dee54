package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.log.directory.DataDirectory;
import barnabas.model.BrokerId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelRecorderTest {
    @Test
    void aLevelThatRisesWhileAnotherIsWrittenIsRecordedNext(@TempDir Path dir) throws Exception {
        DataDirectory directory = DataDirectory.open(dir, new BrokerId(1), Optional.empty());
        BlockingQueue<Runnable> blocking = new LinkedBlockingQueue<>();
        FeatureLevelRecorder recorder = new FeatureLevelRecorder(directory, blocking::add);
        int level = directory.meta().formatVersion();
        recorder.onLevel(level + 1);
        Thread writes = new Thread(blocking.take());
        synchronized (directory) {
            writes.start();
            await("the directory is being written").until(() -> writes.getState() == Thread.State.BLOCKED);
            recorder.onLevel(level + 2);
        }
        writes.join();
        blocking.take().run();
        assertThat(directory.meta().formatVersion()).isEqualTo(level + 2);
    }
}
