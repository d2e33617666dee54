package barnabas.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvn spotless:apply} mends what this finds. */
class FormatterTest {
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void allCodeIsFormatted(@TempDir Path scratch) throws Exception {
        assertThat(Maven.succeeds(scratch, "spotless:check")).contains("Spotless.Java is keeping");
    }
}
