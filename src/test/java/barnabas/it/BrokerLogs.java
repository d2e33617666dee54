package barnabas.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Keeps the logs and events of all broker processes of a failed test, in {@code target/failed-tests}. A test has often
 * closed its brokers when its failure becomes known, so each broker leaves a copy until then. JUnit registers this class
 * for all tests.
 */
public final class BrokerLogs implements TestWatcher, InvocationInterceptor, AfterAllCallback {
    private static final Path KEPT = Path.of("target/failed-tests");
    private static final Path COPIES = Path.of(
            System.getProperty("java.io.tmpdir"),
            "barnabas-logs-" + ProcessHandle.current().pid());
    private static final Set<BrokerProcess> OPEN = ConcurrentHashMap.newKeySet();

    static void opened(BrokerProcess broker) {
        OPEN.add(broker);
    }

    /** Call this BEFORE the broker's folder is deleted. */
    static void closing(BrokerProcess broker) {
        if (OPEN.remove(broker)) {
            copy(broker, COPIES);
        }
    }

    private static void copy(BrokerProcess broker, Path into) {
        List<Path> files = new ArrayList<>(list(broker.dataDir().resolve("events")));
        files.add(broker.logFile());
        copy(files, into.resolve(broker.folder().getFileName()));
    }

    private static void copy(List<Path> files, Path into) {
        try {
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    Path copy = Files.createDirectories(into).resolve(file.getFileName());
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            System.err.println("The files of a broker cannot be kept: " + e);
        }
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        } catch (IOException missing) {
            return List.of();
        }
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        keep(context);
    }

    /** A {@link TestWatcher} is not told of dynamic tests. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (Exception | AssertionError failed) {
            keep(context.getParent().orElseThrow());
            throw failed;
        }
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        deleteCopies();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException().ifPresent(failed -> keep(context));
        deleteCopies();
    }

    private static void keep(ExtensionContext failed) {
        Path folder = KEPT.resolve(failed.getTestClass().map(Class::getName).orElse("dynamic-tests"))
                .resolve(failed.getTestMethod().map(method -> method.getName()).orElse("set-up"));
        OPEN.forEach(broker -> copy(broker, folder));
        list(COPIES).forEach(broker -> copy(list(broker), folder.resolve(broker.getFileName())));
        deleteCopies();
        if (Files.exists(folder)) {
            System.err.println("The logs and events of the brokers are in " + folder);
        }
    }

    private static void deleteCopies() {
        try {
            Utils.delete(COPIES.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
