package barnabas.it.streams;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Marks a test that Alpakka Kafka does not pass. The run on Alpakka Kafka skips the test, and prints the reason. */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NotOnAlpakka.Condition.class)
public @interface NotOnAlpakka {
    /** What Alpakka Kafka does instead. */
    String value();

    /** Evaluates the annotation for JUnit. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return AnnotationSupport.findAnnotation(context.getElement(), NotOnAlpakka.class)
                    .filter(mark -> Library.isAlpakka())
                    .map(mark -> ConditionEvaluationResult.disabled(mark.value()))
                    .orElse(ConditionEvaluationResult.enabled("this library is expected to pass"));
        }
    }
}
