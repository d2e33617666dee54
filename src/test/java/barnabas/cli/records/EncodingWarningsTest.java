package barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EncodingWarningsTest {
    @Test
    void produceSaysOnceHowToDropCarriageReturns() {
        var err = new ByteArrayOutputStream();
        EncodingWarnings lines = new EncodingWarnings(new PrintStream(err, true, StandardCharsets.UTF_8));
        Stream.of("one", "two\r", "three\r").forEach(line -> lines.check(line.getBytes(StandardCharsets.UTF_8)));
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .singleElement()
                .asString()
                .contains("tr -d '\\r'");
    }
}
