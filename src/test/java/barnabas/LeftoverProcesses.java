package barnabas;

import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Ends the processes that a test class has left running, so that they do not slow down the next class. The classes with
 * the tags {@code ecosystem} and {@code shared-cluster} leave their brokers to the next one. {@code
 * src/test/bin/clean-up} removes files and loop devices.
 */
public final class LeftoverProcesses implements AfterAllCallback {
    @Override
    public void afterAll(ExtensionContext context) {
        boolean sharesBrokers =
                context.getTags().contains("ecosystem") || context.getTags().contains("shared-cluster");
        if (context.getEnclosingTestClasses().isEmpty() && !sharesBrokers) {
            List<ProcessHandle> left = ProcessHandle.current().descendants().toList();
            left.forEach(process -> System.err.println("A process was left running: " + process.info()));
            left.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
