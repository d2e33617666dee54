package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code barnabas consume} with the {@code client.properties} of an application. */
class ConsumeOptionsIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private static String withFile = "";

    @BeforeAll
    static void fillATopic() throws IOException {
        withFile = " --client-config "
                + Files.writeString(
                        broker.folder().resolve("client.properties"),
                        "bootstrap.servers=" + broker.bootstrap() + "\ngroup.id=application\nauto.offset.reset=latest");
        CommandRun.of("topic create orders -p 1" + withFile).succeeded();
        CommandRun.withInput("pears\n", "produce orders" + withFile).succeeded();
    }

    private static String run(String line) {
        return CommandRun.of(line + withFile).succeeded();
    }

    @Test
    void groupAndFromWinOverTheFile() {
        assertThat(run("consume orders --group mine --from beginning --exit-at-end"))
                .isEqualTo("pears\n");
        assertThat(run("group list")).contains("mine").doesNotContain("application");
    }

    @Test
    void withoutFromAGroupStartsWhereTheFileSays() {
        assertThat(run("consume orders --group late --exit-at-end")).isEmpty();
    }

    @Test
    void withoutAGroupEverythingIsReadAndTheGroupOfTheFileIsLeftAlone() {
        assertThat(run("consume orders --exit-at-end")).isEqualTo("pears\n");
        assertThat(run("group list")).doesNotContain("application");
    }

    @ParameterizedTest
    @CsvSource({
        "--from beginning, --set share.auto.offset.reset=earliest",
        "--group mine, leave out --group",
        "--partition 0, --partition",
        "--exit-at-end, --max ends"
    })
    void aQueueRefusesOptionsThatChoosePartitionsOrOffsets(String option, String advice) {
        CommandRun run = CommandRun.of("consume orders --queue workers " + option + withFile);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("With --queue", advice);
    }

    @Test
    void aDelayBecomesAHeaderThatOtherReadersSeeAtOnce() {
        run("topic create reminders -p 1");

        CommandRun.withInput("call\n", "produce reminders --delay 2h" + withFile)
                .succeeded();
        CommandRun refused = CommandRun.withInput("call\n", "produce reminders --delay 2" + withFile);

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("--delay '2' is no duration");
        assertThat(run("consume reminders --exit-at-end --format json"))
                .hasLineCount(1)
                .contains("[{\"key\":\"barnabas.deliver.after\",\"value\":\"7200000\"}]");
    }
}
