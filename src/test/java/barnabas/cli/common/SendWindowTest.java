package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SendWindowTest {
    private static final int LINE_BYTES = 1_000;

    private final SendWindow window = new SendWindow(0);
    private int open;
    private long nowNanos;

    /** Keeps the window full for some seconds, while a broker answers so many lines in each. */
    private void run(int seconds, int linesPerSecond) {
        for (int line = 0; line < seconds * linesPerSecond; line++) {
            while (window.hasRoomFor(LINE_BYTES)) {
                window.onSent(LINE_BYTES);
                open++;
            }
            nowNanos += TimeUnit.SECONDS.toNanos(1) / linesPerSecond;
            window.onAnswered(LINE_BYTES, nowNanos);
            open--;
        }
    }

    @Test
    void theInputIsReadOnlyAFewSecondsAheadOfASlowBroker() {
        run(60, 100);
        assertThat(open).isBetween(200, 700);
    }

    @Test
    void aFastBrokerGetsTheWholeWindow() {
        run(1, 100_000);
        assertThat(open).isEqualTo(SendWindow.LINES_MAX - 1);
    }

    @Test
    void theWindowShrinksWhenTheBrokerSlowsDown() {
        run(1, 100_000);
        run(120, 100);
        assertThat(open).isBetween(200, 700);
    }

    @Test
    void aLineThatIsLargerThanTheWindowIsSentAlone() {
        assertThat(window.hasRoomFor(Lines.LONGEST_BYTES)).isTrue();
        window.onSent(Lines.LONGEST_BYTES);
        assertThat(window.hasRoomFor(1)).isFalse();
    }
}
