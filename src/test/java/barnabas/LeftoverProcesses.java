package barnabas;

import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Ends the processes that a test class has left running, so that they do not slow down the next class. The classes of
 * the stage {@code ecosystem} share their brokers. {@code src/test/bin/clean-up} removes files and loop devices.
 */
public final class LeftoverProcesses implements AfterAllCallback {
    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getEnclosingTestClasses().isEmpty() && !context.getTags().contains("ecosystem")) {
            List<ProcessHandle> left = ProcessHandle.current().descendants().toList();
            left.forEach(process -> System.err.println("A process was left running: " + process.info()));
            left.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
