package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void theProgressBarShowsHowMuchIsDone() {
        assertThat(Progress.line("Sending", "lines", 500, 1000, 2))
                .isEqualTo("Sending [###############...............] 50% 500 lines, 250/s");
    }

    @Test
    void withoutATotalOnlyTheCountIsShown() {
        assertThat(Progress.line("Sending", "lines", 1500, -1, 1)).isEqualTo("Sending 1,500 lines, 1,500/s");
    }

    @Test
    void thereIsNoProgressBarWithoutATerminal() {
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                System.in, new ByteArrayOutputStream(), new PrintStream(err, true, StandardCharsets.UTF_8), "01");
        try (var progress = new Progress(terminal, "Sending", 10, true)) {
            progress.update(5);
        }
        assertThat(err.toByteArray()).isEmpty();
    }
}
