package barnabas.log.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** A {@code state.log} in any folder, which is flushed on the caller's thread. */
public final class StateLogs {
    private StateLogs() {}

    /** Creates the file if there is none. */
    public static StateLog open(Path root) throws IOException {
        StateFile.create(root);
        return StateLog.open(root, Runnable::run, UnaryOperator.identity(), (pause, step) -> {});
    }
}
