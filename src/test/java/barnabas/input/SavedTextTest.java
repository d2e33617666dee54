package barnabas.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SavedTextTest {
    @ParameterizedTest
    @EnumSource
    void everyWayOfSavingGivesTheSameText(Saved way) {
        assertThat(SavedText.of(way.bytes("grüße\n上\n"))).isEqualTo(new SavedText("grüße\n上\n", null));
    }

    @Test
    void anInvalidByteIsNamedWithItsPlace() {
        assertThat(SavedText.of("one\r\ngrüße".getBytes(StandardCharsets.ISO_8859_1))
                        .fault())
                .startsWith("the byte 0xfc at line 2, column 3 is not UTF-8");
    }

    @Test
    void propertiesThatAreNotUtf8AreLatin1AsInKafka() {
        assertThat(SavedText.properties("# für Kim\nclient.id=bär".getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(Map.of("client.id", "bär"));
    }

    @Test
    void aFileThatCannotBeReadIsNamedWithTheCause(@TempDir Path folder) {
        assertThatThrownBy(() -> UserFiles.bytes(folder)).hasMessage("'" + folder + "' is a folder");
        assertThatThrownBy(() -> UserFiles.bytes(folder.resolve("none"))).hasMessageEndingWith("none' does not exist");
        assertThatThrownBy(() -> UserFiles.bytes(Path.of("/dev/zero"))).hasMessageContaining("more than 16 MiB");
    }
}
