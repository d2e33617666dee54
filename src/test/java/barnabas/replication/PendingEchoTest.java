package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PendingEchoTest {
    private int pings;
    private final PendingEcho echo = new PendingEcho(() -> pings++);

    @Test
    void onlyTheEchoOfANewPingEndsTheWait() {
        CompletionStage<Void> wait = echo.request(100);

        echo.onEcho(99);
        assertThat(wait).isNotDone();

        echo.onEcho(100);
        assertThat(wait).isCompleted();
    }

    @Test
    void callersShareAPingUntilItsEcho() {
        echo.request(100);
        CompletionStage<Void> second = echo.request(101);
        assertThat(pings).isOne();

        echo.onEcho(100);

        assertThat(second).isCompleted();
        assertThat(echo.request(102)).isNotDone();
        assertThat(pings).isEqualTo(2);
    }

    @Test
    void nobodyWaitsForASessionThatHasEnded() {
        CompletionStage<Void> wait = echo.request(100);

        echo.onSessionEnded();

        assertThat(wait).isCompleted();
        assertThat(echo.request(101)).isCompleted();
    }
}
