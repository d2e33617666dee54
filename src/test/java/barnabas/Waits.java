package barnabas;

import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets how long and how often tests poll for a condition, unless a test says otherwise. JUnit registers this class for
 * all tests: see {@code junit-platform.properties}.
 */
public final class Waits implements BeforeAllCallback {
    /** The limit for conditions that never become true. A test that measures a time sets its own limit. */
    private static final Duration AT_MOST = Duration.ofMinutes(1);

    /** By default, Awaitility polls first after 100 ms. Most conditions are true long before that. */
    private static final Duration FIRST_POLL = Duration.ofMillis(2);

    /** Some polls are requests to a broker, and must not keep it busy. */
    private static final Duration POLL_MAX = Duration.ofMillis(100);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(AT_MOST);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(new IterativePollInterval(Waits::next, FIRST_POLL));
        Awaitility.ignoreExceptionsByDefaultMatching(Waits::missedAFile);
        Awaitility.setDefaultConditionEvaluationListener(new HiddenExceptions(Throwable::printStackTrace));
    }

    /** A running broker deletes files at any time. The next poll lists them again. */
    private static boolean missedAFile(Throwable failure) {
        return failure instanceof NoSuchFileException
                || (failure instanceof UncheckedIOException && failure.getCause() instanceof NoSuchFileException);
    }

    private static Duration next(Duration last) {
        Duration longer = last.multipliedBy(3).dividedBy(2);
        return longer.compareTo(POLL_MAX) < 0 ? longer : POLL_MAX;
    }
}
