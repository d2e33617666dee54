package barnabas.it.streams.ordinary;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test in a subclass of {@link Programs}. {@link SideBySide} runs it. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface Case {
    /** What Alpakka Kafka does instead, if it does not pass. The run on Alpakka Kafka then skips the case. */
    String notOnAlpakka() default "";
}
