package barnabas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

class HiddenExceptionsTest {
    @Test
    void aWaitThatFailsReportsItsLastException() {
        List<Throwable> reported = new ArrayList<>();

        assertThatThrownBy(() -> await("the topic is in sync")
                        .conditionEvaluationListener(new HiddenExceptions(reported::add))
                        .atMost(Duration.ofMillis(100))
                        .pollInSameThread()
                        .ignoreExceptions()
                        .until(() -> {
                            throw new IOException("Connection refused");
                        }))
                .isInstanceOf(ConditionTimeoutException.class);

        assertThat(reported)
                .singleElement()
                .satisfies(report -> assertThat(report)
                        .hasMessageContaining("the topic is in sync")
                        .hasRootCauseMessage("Connection refused"));
    }
}
