package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.architecture.PackageTable;
import barnabas.events.EventKind;
import barnabas.gateway.ServedApis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** Compares tables in the documentation with the code. */
class ReferenceDocsTest {
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\| (\\d) \\| (`\\w+`\\*?) \\|");
    private static final Pattern API = Pattern.compile("\\b([A-Z]\\w+) (\\d+)(?:–(\\d+))?(?=[, ])");

    @Test
    void theArchitectureListsAllPackagesWithTheirLevels() throws IOException {
        String page = Files.readString(Path.of("docs/ARCHITECTURE.md"));
        assertThat(PACKAGE.matcher(page).results().map(row -> row.group(1) + " " + row.group(2)))
                .containsExactlyInAnyOrderElementsOf(new PackageTable("barnabas")
                        .rows(name -> Files.isDirectory(Path.of("src/main/java/barnabas", name))));
    }

    @Test
    void theSupportedVersionsOfAllRequestsAreListed() throws IOException {
        String page = Files.readString(Path.of("docs/reference/compatibility.md"));
        String requests = page.substring(page.indexOf("## Requests"), page.indexOf("## Limits"));
        assertThat(API.matcher(requests).results().map(ReferenceDocsTest::listed))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(ApiKeys.values())
                        .flatMap(ReferenceDocsTest::served)
                        .collect(Collectors.toList()));
    }

    @Test
    void everyKindOfEventIsListed() throws IOException {
        assertThat(Page.at("docs/reference/events.md").rows(1))
                .containsExactlyInAnyOrderElementsOf(Stream.of(EventKind.values())
                        .map(kind -> List.of(kind.label()))
                        .toList());
    }

    private static String listed(MatchResult row) {
        return row.group(1) + " " + row.group(2) + " " + (row.group(3) == null ? row.group(2) : row.group(3));
    }

    private static Stream<String> served(ApiKeys api) {
        try {
            ServedApis.Range range = ServedApis.of(List.of(api)).range(api);
            return Stream.ofNullable(range).map(versions -> api.name + " " + versions.min() + " " + versions.max());
        } catch (IllegalArgumentException notServed) {
            return Stream.empty();
        }
    }
}
