package barnabas.testkit;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.opentest4j.TestAbortedException;

/**
 * Gives tests of JUnit 5 or 6 a {@link BarnabasCluster}. In a static field, one cluster serves the whole class. In an
 * instance field, each instance of the class has its own, which by JUnit's default is one for each test.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final BarnabasExtension barnabas = BarnabasExtension.withBrokers(1);
 * </pre>
 *
 * <p>If a test fails, the extension keeps the brokers' logs, and prints their folder to {@code System.err}.
 */
public final class BarnabasExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, InvocationInterceptor {
    private final int brokers;
    private final String[] settings;
    private final boolean lastsUntilJvmEnds;

    /** The ids of the classes and tests that are running. Subclasses and nested classes can share one field. */
    private final Set<String> users = new HashSet<>();

    private @Nullable BarnabasCluster cluster;

    private BarnabasExtension(int brokers, String[] settings, boolean lastsUntilJvmEnds) {
        this.brokers = brokers;
        this.settings = settings.clone();
        this.lastsUntilJvmEnds = lastsUntilJvmEnds;
    }

    /** Takes the arguments of {@link BarnabasCluster#start}, and starts nothing yet. */
    public static BarnabasExtension withBrokers(int brokers, String... settings) {
        return new BarnabasExtension(brokers, settings, false);
    }

    /**
     * Returns an extension whose cluster runs from its first use until the JVM ends. Use it in a static field that
     * several classes share, and with Spring, which keeps its contexts and their clients until then.
     */
    public BarnabasExtension untilJvmEnds() {
        return new BarnabasExtension(brokers, settings, true);
    }

    /**
     * The running cluster.
     *
     * @throws IllegalStateException if JUnit has not started it yet, or has closed it
     */
    public synchronized BarnabasCluster cluster() {
        if (cluster == null && !lastsUntilJvmEnds) {
            throw new IllegalStateException(
                    "The cluster does not run. Mark the field with @RegisterExtension, and use it"
                            + " in tests, in @BeforeEach, or in @BeforeAll if it is static. untilJvmEnds() has no such limits.");
        }
        return startIfNeeded();
    }

    private synchronized BarnabasCluster startIfNeeded() {
        if (cluster == null) {
            cluster = BarnabasCluster.start(brokers, settings);
        }
        return cluster;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        onBegin(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        onBegin(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        onEnd(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        onEnd(context);
    }

    /** No other callback learns that a dynamic test has failed. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable failure) {
            onFailure(context, failure);
            throw failure;
        }
    }

    private synchronized void onBegin(ExtensionContext context) {
        users.add(context.getUniqueId());
        startIfNeeded();
    }

    private synchronized void onEnd(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> onFailure(context, failure));
        users.remove(context.getUniqueId());
        BarnabasCluster unused = cluster;
        if (users.isEmpty() && unused != null && !lastsUntilJvmEnds) {
            cluster = null;
            unused.close();
        }
    }

    private synchronized void onFailure(ExtensionContext context, Throwable failure) {
        if (cluster != null && cluster.isOpen() && !(failure instanceof TestAbortedException)) {
            System.err.println(context.getDisplayName() + " failed. The brokers' logs are in " + cluster.keepLogs());
        }
    }
}
