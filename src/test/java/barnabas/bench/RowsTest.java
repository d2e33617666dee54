package barnabas.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.bench.figures.Contender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class RowsTest {
    @Test
    void everyRowHasAUniqueNameAndAGoal() {
        assertThat(Rows.all()).extracting(Row::name).doesNotHaveDuplicates();
        assertThat(Rows.all()).allMatch(row -> !row.entry().goals().isEmpty());
    }

    @Test
    void everyAimIsAtLeastAsHighAsTheMinimum() {
        assertThat(Rows.all())
                .flatExtracting(row -> row.entry().goals())
                .allMatch(goal -> goal.figure().reaches(goal.aim(), goal.must()));
    }

    @Test
    void theRowsWithDefaultsCompareOurFlushingWithAnUntunedKafka() {
        assertThat(Rows.named("defaults-*")).hasSize(5).allSatisfy(row -> {
            assertThat(row.contenders()).containsExactly(Contender.BARNABAS, Contender.KAFKA);
            assertThat(row.systems().flush()).isEqualTo(Systems.Flush.ACKED);
            assertThat(row.systems().kafka()).isEmpty();
        });
    }

    @Test
    void theReleaseTakesPartInARowOnlyIfItIsNamed() {
        Row row = Rows.named("defaults-6").get(0);
        assertThat(row.among(Options.of(new Properties()).contenders()).contenders())
                .containsExactly(Contender.BARNABAS, Contender.KAFKA);
        assertThat(row.among(List.of(Contender.BARNABAS, Contender.RELEASE)).contenders())
                .containsExactly(Contender.BARNABAS, Contender.RELEASE);
    }

    @Test
    void usersSeeTwentyRowsAtMostAndThoseWithDefaultsFirst() {
        assertThat(PublishedRows.names())
                .hasSizeLessThanOrEqualTo(20)
                .doesNotHaveDuplicates()
                .startsWith(Rows.named("defaults-*").stream().map(Row::name).toArray(String[]::new));
    }

    @Test
    void rowsAreSelectedByNamesAndPatterns() {
        assertThat(Rows.named("replicated")).extracting(Row::name).containsExactly("replicated");
        assertThat(Rows.named("replicated*")).hasSize(3);
        assertThat(Rows.named("*")).isEqualTo(Rows.all());
        assertThat(Rows.named("replicated, produce")).extracting(Row::name).containsExactly("produce", "replicated");
    }

    @Test
    void theErrorForAnUnknownRowListsAllRows() {
        assertThatThrownBy(() -> Rows.named("replicated,nonsense"))
                .hasMessageContaining("no row is named nonsense")
                .hasMessageContaining("first-minute");
    }

    @Test
    void byDefaultThereAreFiveTurnsOfFifteenSeconds() {
        assertThat(Options.of(new Properties()))
                .isEqualTo(new Options(
                        "published",
                        5,
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(60),
                        List.of(Contender.BARNABAS, Contender.KAFKA, Contender.KAFKA_TUNED),
                        Path.of("target/comparison")));
    }

    @Test
    void unacknowledgedAndMissingRecordsAreReported() {
        assertThat(Produce.fault(10, 10, 10)).isEmpty();
        assertThat(Produce.fault(10, 10, 11))
                .as("one record was written twice, because its answer came too late")
                .isEmpty();
        assertThat(Produce.fault(10, 9, 10)).isEqualTo("sent=10 acked=9 there=10");
        assertThat(Produce.fault(10, 10, 9)).isEqualTo("sent=10 acked=10 there=9");
    }
}
