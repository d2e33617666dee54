package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final Path DECISIONS = Path.of("docs/internals/decisions");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
    private static final Pattern PAGE_PATH = Pattern.compile("\\b(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern INDEX_ROW = Pattern.compile("(?m)^\\| \\d+ \\| .*$");

    @Test
    void everyLinkLeadsToAFileAndItsHeading() throws IOException {
        List<Path> pages =
                new ArrayList<>(List.of(Path.of("README.md"), Path.of("CHANGELOG.md"), Path.of("SECURITY.md")));
        pages.addAll(pages(Path.of("docs")));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (String link : found(LINK, page)) {
                if (!exists(page, link)) {
                    broken.add(page + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatCodeOrAShippedFileNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (String folder : List.of("src/main", "deploy")) {
            for (Path file : files(Path.of(folder))) {
                named.addAll(found(PAGE_PATH, file));
            }
        }
        assertThat(named)
                .isNotEmpty()
                .allSatisfy(link ->
                        assertThat(exists(Path.of("README.md"), link)).as(link).isTrue());
    }

    @Test
    void theManualsIndexLeadsToEveryPage() throws IOException {
        Path index = Path.of("docs/README.md");
        assertThat(pages(Path.of("docs")))
                .filteredOn(page -> !page.equals(index) && !page.startsWith(DECISIONS))
                .isSubsetOf(
                        found(LINK, index).stream().map(index::resolveSibling).toList());
    }

    @Test
    void theIndexListsEveryDecisionWithItsTitle() throws IOException {
        Path index = DECISIONS.resolve("README.md");
        List<String> rows = new ArrayList<>();
        for (Path decision : pages(DECISIONS)) {
            if (!decision.equals(index)) {
                String file = decision.getFileName().toString();
                int number = Integer.parseInt(file.substring(0, file.indexOf('-')));
                rows.add("| %d | [%s](%s) |"
                        .formatted(number, found(HEADING, decision).get(0), file));
            }
        }
        assertThat(INDEX_ROW.matcher(Files.readString(index)).results().map(row -> row.group()))
                .containsExactlyInAnyOrderElementsOf(rows);
    }

    private static boolean exists(Path page, String link) throws IOException {
        String[] fileAndAnchor = link.split("#", 2);
        Path file = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
        if (!Files.exists(file)) {
            return false;
        }
        return fileAndAnchor.length == 1
                || found(HEADING, file).stream().map(LinksTest::anchor).anyMatch(fileAndAnchor[1]::equals);
    }

    /** As GitHub derives it. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static List<String> found(Pattern pattern, Path page) throws IOException {
        return pattern.matcher(new String(Files.readAllBytes(page), StandardCharsets.UTF_8))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> pages(Path folder) throws IOException {
        return files(folder).stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
