package barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Lines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpectedLinesTest {
    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void createFileWithFiveLines() throws IOException {
        file = Files.writeString(folder.resolve("lines"), "a\n\n\u00ff\na\nlast", StandardCharsets.ISO_8859_1);
    }

    @Test
    void linesAreExpectedInTurn() throws IOException {
        try (var expected = new ExpectedLines(InputFile.measure(file), 2)) {
            expected.verifyNext(1, 0, new byte[0]);
            expected.verifyNext(0, 0, new byte[] {'a'});
            expected.verifyNext(0, 1, new byte[] {-1});
            expected.verifyNext(1, 1, new byte[] {'a'});
            expected.verifyNext(0, 2, "last".getBytes(StandardCharsets.US_ASCII));
            assertThat(expected.seen()).isEqualTo(5);
        }
    }

    @Test
    void aWrongLineIsReportedWithItsNumberPartitionAndOffset() throws IOException {
        try (var expected = new ExpectedLines(InputFile.measure(file), 2)) {
            expected.verifyNext(0, 10, new byte[] {'a'});
            assertThatThrownBy(() -> expected.verifyNext(0, 11, new byte[] {'b', 0}))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessage("Partition 0, offset 11 has 'b.' instead of line 3, which is '.'.");
        }
    }

    @Test
    void aDuplicatedLineIsReported() throws IOException {
        try (var expected = new ExpectedLines(InputFile.measure(file), 5)) {
            expected.verifyNext(4, 0, "last".getBytes(StandardCharsets.US_ASCII));
            assertThatThrownBy(() -> expected.verifyNext(4, 1, "last".getBytes(StandardCharsets.US_ASCII)))
                    .hasMessageContaining("a record is duplicated");
        }
    }

    @Test
    void aRecordWithoutValueIsNotAnEmptyLine() throws IOException {
        try (var expected = new ExpectedLines(InputFile.measure(file), 2)) {
            assertThatThrownBy(() -> expected.verifyNext(1, 0, null))
                    .hasMessageContaining("no value instead of line 2");
        }
    }

    @Test
    void linesThatAreAddedLaterAreNotRead() throws IOException {
        var input = InputFile.measure(file);
        assertThat(input).isEqualTo(new InputFile(file, 11, 5, 4));
        Files.writeString(file, " and more\nlines\n", StandardOpenOption.APPEND);
        try (Lines lines = input.open()) {
            for (int line = 0; line < 4; line++) {
                lines.next();
            }
            assertThat(lines.next()).asString().isEqualTo("last");
            assertThat(lines.next()).isNull();
        }
    }
}
