package barnabas.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x; echo MARKER",
                "it's",
                "$(id)",
                "`id`",
                "a\nb",
                "\u001b[2J",
                "*",
                "~",
                "a\\b",
                "ü \"!\"",
                "#"
            })
    void bashReadsTheValueAsOneWord(String value) throws Exception {
        String quoted = ShellWords.quoted(value);
        Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (OutputStream in = bash.getOutputStream()) {
            in.write(("printf '[%s]' " + quoted).getBytes(UTF_8));
        }

        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8)).isEqualTo("[" + value + "]");
        assertThat(quoted).doesNotContainPattern("[`\\p{Cc}]");
    }

    @Test
    void usualNamesStayAsTheyAreAndNoneBecomesAnOption() {
        assertThat(ShellWords.last("orders.v2-0")).isEqualTo("orders.v2-0");
        assertThat(ShellWords.last("--all")).isEqualTo("-- --all");
    }
}
