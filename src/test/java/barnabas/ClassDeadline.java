package barnabas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Begins no test class after the time that {@code src/test/run-all --deadline} has set, and notes the class for its
 * report. A class with the tag {@code essential} always runs. JUnit registers this class for all tests.
 */
public final class ClassDeadline implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean isOuterClass = context.getTestMethod().isEmpty()
                && context.getEnclosingTestClasses().isEmpty();
        boolean isOver = Instant.now().getEpochSecond() > Long.getLong("tests.deadline", Long.MAX_VALUE);
        if (!isOuterClass || !isOver || context.getTags().contains("essential")) {
            return ConditionEvaluationResult.enabled("there is time");
        }
        try {
            Files.writeString(
                    Path.of(System.getProperty("tests.left-out")),
                    context.getRequiredTestClass().getName() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ConditionEvaluationResult.disabled("the time for this run is over");
    }
}
