package barnabas.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The warnings of the compiler, Error Prone, and for the product also NullAway. */
class LintersTest {
    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void noLinterFindsAnything(@TempDir Path scratch) throws Exception {
        assertThat(Maven.succeeds(scratch, "-Plint", "test-compile"))
                .contains("(default-compile)", "(default-testCompile)");
    }
}
