package barnabas.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllOrNothingTest {
    @TempDir
    private Path folder;

    @Test
    void certificatesThatCannotAllBeMadeLeaveNothingBehind() {
        Path certs = folder.resolve("certs");
        CommandRun run = CommandRun.of("certs --out " + certs + " --brokers 999.1.1.1");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(certs).doesNotExist();
    }
}
