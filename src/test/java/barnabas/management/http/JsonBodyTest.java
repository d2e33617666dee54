package barnabas.management.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.input.Saved;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JsonBodyTest {
    private static final String BODY = "{\n\"value\": \"grüße\"\n}\n";

    @ParameterizedTest
    @EnumSource
    void aBodyMeansTheSameHoweverItWasSaved(Saved way) {
        assertThat(JsonBody.parse(way.bytes(BODY), Set.of("value"))
                        .value()
                        .path("value")
                        .asText())
                .isEqualTo("grüße");
    }

    @Test
    void latin1IsRefusedWithItsPlace() {
        assertThatThrownBy(() -> JsonBody.parse(BODY.getBytes(StandardCharsets.ISO_8859_1), Set.of("value")))
                .hasMessageContaining("0xfc at line 2, column 13 is not UTF-8");
    }
}
