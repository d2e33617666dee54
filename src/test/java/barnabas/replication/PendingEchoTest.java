package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PendingEchoTest {
    private int pings;
    private final PendingEcho echo = new PendingEcho(() -> pings++);

    @Test
    void onlyTheEchoOfANewPingEndsTheWait() {
        CompletionStage<Void> wait = echo.await(100);

        echo.onEcho(99);
        assertThat(wait).isNotDone();

        echo.onEcho(100);
        assertThat(wait).isCompleted();
    }

    @Test
    void callersShareAPingUntilItsEcho() {
        echo.await(100);
        CompletionStage<Void> second = echo.await(101);
        assertThat(pings).isOne();

        echo.onEcho(100);

        assertThat(second).isCompleted();
        assertThat(echo.await(102)).isNotDone();
        assertThat(pings).isEqualTo(2);
    }

    @Test
    void nobodyWaitsForASessionThatHasEnded() {
        CompletionStage<Void> wait = echo.await(100);

        echo.onSessionEnded();

        assertThat(wait).isCompleted();
        assertThat(echo.await(101)).isCompleted();
    }
}
