package barnabas;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.IgnoredException;
import org.awaitility.core.TimeoutEvent;

/**
 * Reports the last exception that a wait has ignored, if the wait fails. Awaitility's own message has only the last
 * answer. If several threads wait at the same time, the exception can be that of another wait.
 */
final class HiddenExceptions implements ConditionEvaluationListener<Object> {
    private record Ignored(Throwable exception, long atNanos) {}

    private final Consumer<Throwable> report;
    private volatile Ignored last;

    HiddenExceptions(Consumer<Throwable> report) {
        this.report = report;
    }

    @Override
    public void conditionEvaluated(EvaluatedCondition<Object> condition) {}

    @Override
    public void exceptionIgnored(IgnoredException ignored) {
        last = new Ignored(ignored.getThrowable(), System.nanoTime());
    }

    @Override
    public void onTimeout(TimeoutEvent timeout) {
        Ignored seen = last;
        if (seen == null) {
            return;
        }
        long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - seen.atNanos());
        if (agoMs <= timeout.getElapsedTimeInMS()) {
            report.accept(new AssertionError(
                    "A wait has failed, " + agoMs + " ms after its last exception: " + timeout.getDescription(),
                    seen.exception()));
        }
    }
}
