package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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
}
