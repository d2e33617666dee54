package barnabas.it.streams.ordinary;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import barnabas.it.BrokerProcess;
import barnabas.it.streams.Library;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/** Runs cases at the same time, because they mostly wait. Each case gets a new instance of its class. */
final class SideBySide {
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("streams.case", ""));

    /** JUnit has no time limit for dynamic tests. */
    private static final int MINUTES_MAX = 5;

    private SideBySide() {}

    /** Starts the cases in the order of their classes, and returns tests that wait for the results. */
    static List<DynamicTest> start(
            int atOnce, BrokerProcess broker, Durations durations, List<Class<? extends Programs>> classes) {
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        List<DynamicTest> tests = classes.stream()
                .flatMap(SideBySide::cases)
                .map(method -> start(method, new Programs.Setup(broker, method.getName(), durations), threads))
                .toList();
        threads.shutdown();
        return tests;
    }

    private static Stream<Method> cases(Class<?> programs) {
        return Stream.of(programs.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Case.class))
                .filter(method -> SELECTED.matcher(programs.getSimpleName() + "." + method.getName())
                        .find())
                .sorted(Comparator.comparing(Method::getName));
    }

    private static DynamicTest start(Method method, Programs.Setup setup, ExecutorService threads) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                run(method, setup);
                result.complete(null);
            } catch (Throwable failure) {
                result.completeExceptionally(
                        failure instanceof InvocationTargetException ? failure.getCause() : failure);
            }
        });
        return dynamicTest(method.getName(), () -> {
            try {
                result.get(MINUTES_MAX, TimeUnit.MINUTES);
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof TestAbortedException skipped) {
                    throw skipped;
                }
                // Reports have only the index of a dynamic test, and Maven's summary leaves out causes.
                throw new AssertionError(
                        "case=" + method.getName() + " has failed: " + failed.getCause(), failed.getCause());
            }
        });
    }

    private static void run(Method method, Programs.Setup setup) throws Exception {
        String difference = method.getAnnotation(Case.class).notOnAlpakka();
        if (!difference.isEmpty()) {
            Library.notOnAlpakka(difference);
        }
        long began = System.nanoTime();
        try (Programs programs = (Programs) method.getDeclaringClass()
                .getDeclaredConstructor(Programs.Setup.class)
                .newInstance(setup)) {
            method.invoke(programs);
        } finally {
            // JUnit only sees how long it has waited for the result.
            System.out.printf("case=%s took=%dms%n", method.getName(), (System.nanoTime() - began) / 1_000_000);
        }
    }
}
