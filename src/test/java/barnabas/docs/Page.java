package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of the manual. */
public record Page(Path path) {
    private static final String WRITE = "docs.write";
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```");

    /** The text between two fences. */
    public record Block(String language, String text) {}

    public static Page at(String path) {
        return new Page(Path.of(path));
    }

    public List<Block> blocks() throws IOException {
        return BLOCK.matcher(Files.readString(path))
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    /** The first columns of all rows that begin with a name in backticks, without the backticks. */
    public List<List<String>> rows(int columns) throws IOException {
        return Files.readAllLines(path).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> Stream.of(line.replace("`", "").split("\\|", -1))
                        .skip(1)
                        .limit(columns)
                        .map(String::strip)
                        .toList())
                .toList();
    }

    /** Compares the table that has this head, or writes it anew. */
    void assertTable(String head, List<String> rows) throws IOException {
        if (Boolean.getBoolean(WRITE)) {
            List<String> lines = Files.readAllLines(path);
            List<String> table = rowsBelow(head, lines);
            table.clear();
            table.addAll(rows);
            Files.write(path, lines);
        }
        assertThat(rowsBelow(head, Files.readAllLines(path)))
                .as("%s; with -D%s=true, this test writes it anew", path, WRITE)
                .isNotEmpty()
                .containsExactlyElementsOf(rows);
    }

    /** A view: changing it changes {@code lines}. */
    private static List<String> rowsBelow(String head, List<String> lines) {
        assertThat(lines).contains(head);
        int first = lines.indexOf(head) + 2;
        int end = first;
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            end++;
        }
        return lines.subList(first, end);
    }

    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |"));
    }
}
