package barnabas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Code and documents cite rules by number. Pages in {@code docs/internals} define them. */
class RulesTest {
    private static final List<Path> PAGES = List.of(
            Path.of("docs/internals/replication.md"),
            Path.of("docs/internals/transactions.md"),
            Path.of("docs/internals/queues.md"),
            Path.of("docs/internals/balancing.md"),
            Path.of("docs/internals/tiered-storage.md"),
            Path.of("docs/internals/schemas.md"),
            Path.of("docs/internals/mirror.md"));
    private static final String RULE = "\\b[LBVATMCFXQWURY][1-9][0-9]?\\b";
    private static final Pattern NUMBER = Pattern.compile(RULE);
    private static final Pattern DEFINITION = Pattern.compile("(?m)^### (" + RULE + ") ");
    private static final Pattern CLASS_NAME = Pattern.compile("`((?:[a-z]+\\.)+[A-Z]\\w+)`");

    /** In comments of the code, such a number always means a rule. */
    private static final Pattern COMMENT = Pattern.compile("//[^\n]*|/\\*.*?\\*/", Pattern.DOTALL);

    /** In other files, the word "rule" must precede the number, because C2 can also be a compiler. */
    private static final Pattern CITATION =
            Pattern.compile("(?i:rules?)\\s+" + RULE + "(?:(?:,| and| to)\\s+" + RULE + ")*");

    private static String page;
    private static Set<String> defined;

    /** The files that cite each rule. */
    private static final Map<String, Set<Path>> CITED = new TreeMap<>();

    @BeforeAll
    static void readTheProject() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path defining : PAGES) {
            text.append(Files.readString(defining));
        }
        page = text.toString();
        defined =
                DEFINITION.matcher(page).results().map(match -> match.group(1)).collect(Collectors.toSet());
        for (Path file : files(Path.of("src/main/java"))) {
            cite(file, COMMENT);
        }
        for (Path folder : new Path[] {Path.of("docs"), Path.of("deploy"), Path.of("src/main/resources")}) {
            for (Path file : files(folder)) {
                cite(file, CITATION);
            }
        }
    }

    private static Set<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(".*\\.(java|md|conf|yml|yaml)"))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static void cite(Path file, Pattern where) throws IOException {
        where.matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .flatMap(text -> NUMBER.matcher(text).results())
                .forEach(rule -> CITED.computeIfAbsent(rule.group(), cited -> new TreeSet<>())
                        .add(file));
    }

    @Test
    void everyRuleThatIsCitedIsDefined() {
        Map<String, Set<Path>> unknown = new TreeMap<>(CITED);
        unknown.keySet().removeAll(defined);
        assertThat(unknown).isEmpty();
        assertThat(defined).containsAll(numbersOnThePage());
    }

    private static Set<String> numbersOnThePage() {
        return NUMBER.matcher(page).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    @Test
    void everyRuleThatIsDefinedIsCited() {
        assertThat(CITED.keySet()).containsAll(defined);
    }

    @Test
    void theClassesOnThePageExist() {
        assertThat(CLASS_NAME.matcher(page).results().map(match -> match.group(1)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(Path.of("src/main/java/barnabas", name.replace('.', '/') + ".java"))
                        .exists());
    }
}
