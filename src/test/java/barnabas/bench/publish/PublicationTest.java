package barnabas.bench.publish;

import static barnabas.bench.figures.Contender.BARNABAS;
import static barnabas.bench.figures.Contender.KAFKA;
import static barnabas.bench.figures.Contender.KAFKA_TUNED;
import static barnabas.bench.figures.Figure.P99;
import static barnabas.bench.figures.Figure.THROUGHPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Origin;
import barnabas.bench.figures.Results;
import barnabas.bench.figures.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublicationTest {
    private static final Origin ORIGIN = new Origin("abc1234", "2 virtual processors", "-Dseconds=6");
    private static final Subject.Line FAST =
            new Subject.Line("fast", "one broker", "neither", List.of(THROUGHPUT, P99), "", false).inReadme();
    private static final Subject.Line SLOW =
            new Subject.Line("slow", "three brokers", "Barnabas", List.of(THROUGHPUT, P99), "", false);
    private static final String README =
            "before\n" + Publication.README_BEGIN + "an old table\n" + Publication.README_END + "after\n";

    private final Map<String, List<Trial>> trials = new HashMap<>();

    @BeforeEach
    void measureBoth() {
        measure("fast", "b1", ORIGIN, KAFKA, 20);
        measure("slow", "b1", ORIGIN, KAFKA_TUNED, 80);
    }

    /** Barnabas has 150 MB/s, Apache Kafka 100 MB/s and a p99 of 40 ms. */
    private void measure(String row, String build, Origin origin, Contender kafka, double ourP99) {
        List<Trial> ofRow = new ArrayList<>();
        for (int pair = 0; pair < Obstacles.PAIRS; pair++) {
            for (Contender contender : List.of(BARNABAS, kafka)) {
                ofRow.add(new Trial(
                        row,
                        pair,
                        contender,
                        build,
                        origin,
                        "session",
                        "2026-01-02T03:04:05Z",
                        contender == BARNABAS
                                ? Map.of(THROUGHPUT, 150.0, P99, ourP99)
                                : Map.of(THROUGHPUT, 100.0, P99, 40.0),
                        "",
                        List.of(),
                        List.of(),
                        ""));
            }
        }
        trials.put(row, ofRow);
    }

    private Publication publication(Subject.Line slow) {
        return new Publication(
                "Apache Kafka 9",
                List.of(new Subject("Producing", "One producer.", List.of(FAST.limitedBy("Nothing."), slow))),
                trials);
    }

    private Publication publication() {
        return publication(SLOW.limitedBy("The disk limits it."));
    }

    @Test
    void thePageNamesItsOriginAndSaysWhatLimitsOnlyTheRowsThatAreBehind() {
        assertThat(publication().page())
                .contains(
                        "commit `abc1234`, measured on 2026-01-02.",
                        "share one machine: 2 virtual processors.",
                        "| [one broker](fast.jsonl) | neither | throughput, MB/s | 150 | 100 | 1.5 [1.5, 1.5] |",
                        "|  |  | p99, ms | 80 | 40 (tuned) | **2** [2, 2] |",
                        "* *three brokers.* The disk limits it.",
                        "    mvn -Pbench verify -Dseconds=6\n")
                .doesNotContain("Nothing.");
    }

    @Test
    void theReadmeGetsTheChosenRowsAndTheWorstResult() {
        assertThat(publication().withTable(README))
                .startsWith("before\n")
                .containsSubsequence(
                        "| one broker: throughput, MB/s | neither | 150 | 100 |",
                        "| three brokers: p99, ms (our worst result) | Barnabas | 80 | 40 (tuned) |",
                        "2 virtual processors")
                .doesNotContain("an old table", "one broker: p99", "three brokers: throughput")
                .endsWith(Publication.README_END + "after\n");
    }

    @Test
    void theReadmeBeginsWithAGainEvenIfThePageBeginsWithTheWorstResult() {
        Subject slowFirst = new Subject("Producing", "", List.of(SLOW.limitedBy("The disk limits it."), FAST));

        assertThat(new Publication("Apache Kafka 9", List.of(slowFirst), trials).withTable(README))
                .containsSubsequence("| one broker: throughput", "(our worst result)");
    }

    @Test
    void aMixtureOfBuildsOrMachinesIsRefused() {
        measure("slow", "b2", new Origin(ORIGIN.commit(), "another one", ORIGIN.options()), KAFKA, 80);

        assertThatThrownBy(this::publication)
                .hasMessageContaining("several builds: {b1=[fast], b2=[slow]}")
                .hasMessageContaining("several commits, machines or options");
    }

    @Test
    void rowsWithTooFewPairsOrWithoutACommitAreRefused() {
        trials.put("fast", trials.get("fast").subList(0, 8));
        measure("slow", "b1", new Origin("", ORIGIN.machine(), ORIGIN.options()), KAFKA, 80);

        assertThatThrownBy(this::publication)
                .hasMessageContaining("row fast has 4 of 5 pairs")
                .hasMessageContaining("row slow was measured with changes that were not committed");
    }

    @Test
    void aRowThatIsBehindWithoutASentenceIsRefused() {
        assertThatThrownBy(() -> publication(SLOW)).hasMessageContaining("row slow is behind");
    }

    @Test
    void publishedTrialsReplaceAllEarlierOnes(@TempDir Path project) throws Exception {
        Path folder = Files.createDirectory(project.resolve("comparison"));
        Files.writeString(folder.resolve("dropped.jsonl"), "{}\n");
        Files.writeString(folder.resolve("fast.jsonl"), "{}\n");
        Path readme = Files.writeString(project.resolve("README.md"), README);

        publication().write(folder, readme);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("README.md", "fast.jsonl", "slow.jsonl");
        assertThat(Files.readAllLines(folder.resolve("fast.jsonl"))).hasSize(10);
        assertThat(new Results(folder).counting("fast", List.of(BARNABAS, KAFKA)))
                .containsExactlyInAnyOrderElementsOf(trials.get("fast"));
        assertThat(readme).content().contains("our worst result");
    }
}
