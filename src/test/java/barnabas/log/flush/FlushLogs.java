package barnabas.log.flush;

import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.StateLog;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;

/** Flush logs for tests that are about something else. */
public final class FlushLogs {
    private static final FlushLog.Listener NOBODY = new FlushLog.Listener() {
        @Override
        public void replayed(FlushLog.Replayed replayed) {}

        @Override
        public void replayFailed(Path folder, IOException cause) {}

        @Override
        public void conflicted(FlushLog.Conflict conflict, String copiesSuffix) {}

        @Override
        public void damaged(Path file, String how) {}

        @Override
        public void failed(IOException cause) {}
    };

    private FlushLogs() {}

    public static FlushLog of(DataDirectory directory, StateLog stateLog) {
        return FlushLog.of(directory, stateLog, NOBODY);
    }

    public static FlushLog.Doubts doubtsIn(StateLog stateLog, Uuid bootId) {
        return new RecordedDoubts(stateLog, bootId);
    }

    /** One below its feature level, which touches no file. */
    public static FlushLog unused(Path root) {
        FlushLog.Machine machine = new FlushLog.Machine(
                Runnable::run,
                (pause, task) -> {},
                pause -> {},
                tasks -> {},
                (pause, task) -> {},
                () -> 0,
                () -> 0,
                () -> {});
        return new FlushLog(root, () -> FeatureLevel.FIRST, FlushLog.Limits.DEFAULT, machine, logs -> {}, NOBODY);
    }
}
