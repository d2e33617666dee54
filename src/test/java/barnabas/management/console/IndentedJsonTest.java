package barnabas.management.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndentedJsonTest {
    @Test
    void numbersEscapesAndRepeatedKeysStayAsTheyAreStored() {
        assertThat(IndentedJson.of("{ \"a\":1e3,\"a\":[ ],\"b\":[-0.10,\"\\u00e9\\\\\",\"\\\" , {\"]}"))
                .isEqualTo("""
                        {
                          "a": 1e3,
                          "a": [],
                          "b": [
                            -0.10,
                            "\\u00e9\\\\",
                            "\\" , {"
                          ]
                        }""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "\"text\"", "{\"a\":}", "[1] 2", "[1}", "[\"open]"})
    void otherTextIsNotIndented(String text) {
        assertThat(IndentedJson.of(text)).isNull();
    }
}
