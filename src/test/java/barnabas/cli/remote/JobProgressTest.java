package barnabas.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class JobProgressTest {
    private long seconds;

    @Test
    void aLongJobSaysEveryTenSecondsHowMuchTimeIsLeft() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        JobProgress progress = new JobProgress(
                new PrintStream(said, true, UTF_8),
                "restored",
                1 << 30,
                () -> Duration.ofSeconds(seconds).toNanos());

        for (seconds = 1; seconds <= 12; seconds++) {
            progress.add(8 << 20);
        }

        assertThat(said.toString(UTF_8).lines())
                .containsExactly(
                        "barnabas: 16 MiB of 1.0 GiB restored, 8.0 MiB/s, about 3 min left",
                        "barnabas: 96 MiB of 1.0 GiB restored, 8.0 MiB/s, about 2 min left");
    }
}
