package barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.common.Terminal;
import barnabas.input.Saved;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PasswordsTest {
    private static String password(byte[] input) throws IOException {
        return Passwords.read(
                new Terminal(new ByteArrayInputStream(input), OutputStream.nullOutputStream(), System.err, ""));
    }

    @ParameterizedTest
    @EnumSource
    void aPasswordIsTheOneThatTheUserTypes(Saved way) throws IOException {
        assertThat(password(way.bytes("correct 上 horse\nmore\n"))).isEqualTo("correct 上 horse");
    }

    @Test
    void aPasswordInLatin1IsRefusedWithThePlace() {
        assertThatThrownBy(() -> password("correct bär\n".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageContaining("0xe4 at line 1, column 10");
    }
}
