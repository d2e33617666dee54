package barnabas.ecosystem;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a JUnit class, and prints a line for each case that begins with PASSED, SKIPPED or FAILED. */
public final class RunTests implements TestExecutionListener {
    private RunTests() {}

    /** @param arguments the class, and the beginning of the names of the methods to run, which may be empty */
    public static void main(String[] arguments) {
        PostDiscoveryFilter methods = test -> FilterResult.includedIf(
                !(test.getSource().orElse(null) instanceof MethodSource method)
                        || method.getMethodName().startsWith(arguments[1]));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(arguments[0]))
                                .filters(
                                        EngineFilter.includeEngines("junit-jupiter"),
                                        TagFilter.excludeTags("bench", "soak"),
                                        methods)
                                .build(),
                        new RunTests());
        // The threads of a stream that hangs must not keep the process alive.
        System.exit(0);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        print("SKIPPED", test, ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Throwable cause = result.getThrowable().orElse(null);
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            print("FAILED", test, ": " + cause);
            cause.printStackTrace(System.out);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, cause.getMessage());
        } else if (test.isTest()) {
            print("PASSED", test, "");
        }
    }

    private static void print(String result, TestIdentifier test, String details) {
        String name = test.getDisplayName();
        if (test.getSource().orElse(null) instanceof MethodSource method && !name.startsWith(method.getMethodName())) {
            name = method.getMethodName() + " " + name;
        }
        System.out.println((result + " " + name + details).replaceAll("\\s+", " "));
    }
}
