package barnabas;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prints how much processor time a test class has used, with the processes that it has started and ended.
 * {@code src/test/run-all} shows it, because the duration of a class depends on those that run beside it.
 */
public final class ProcessorTime implements BeforeAllCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(ProcessorTime.class);
    private static final int TICKS_PER_SECOND = 100;

    /** The fields utime, stime, cutime and cstime of proc_pid_stat(5), counted from the one behind the name. */
    private static final int FIRST_FIELD = 11;

    private static final int FIELDS = 4;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        context.getStore(NAMESPACE).put(context.getUniqueId(), usedTicks());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        long before = context.getStore(NAMESPACE).get(context.getUniqueId(), Long.class);
        System.out.println("\nProcessor time: " + (usedTicks() - before) / TICKS_PER_SECOND + " s");
    }

    private static long usedTicks() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        return Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
                .skip(FIRST_FIELD)
                .limit(FIELDS)
                .mapToLong(Long::parseLong)
                .sum();
    }
}
