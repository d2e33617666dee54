package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.gateway.admin.AdminBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of two clusters a command changes. */
class ConnectionOptionsTest {
    @TempDir
    static Path dir;

    private static AdminBroker inFile;
    private static AdminBroker other;
    private static String withFile = "";

    @BeforeAll
    static void start() throws Exception {
        inFile = new AdminBroker(dir);
        other = new AdminBroker(dir);
        withFile = " --client-config "
                + Files.writeString(dir.resolve("file"), "bootstrap.servers=PLAINTEXT://" + inFile.bootstrap());
    }

    @AfterAll
    static void stop() {
        inFile.close();
        other.close();
    }

    private static String topics(AdminBroker broker) {
        return CommandRun.of("topic list -b " + broker.bootstrap()).succeeded();
    }

    @Test
    void theOptionWinsOverTheFile() {
        CommandRun.of("topic create both -b " + inFile.bootstrap()).succeeded();
        CommandRun.of("topic create both -b " + other.bootstrap()).succeeded();

        CommandRun.of("topic delete both --bootstrap " + other.bootstrap() + withFile)
                .succeeded();

        assertThat(topics(inFile)).contains("both");
        assertThat(topics(other)).doesNotContain("both");
    }

    @Test
    void theAddressInTheFileIsEnough() {
        CommandRun.of("topic create filed" + withFile).succeeded();

        assertThat(topics(inFile)).contains("filed");
    }

    @Test
    void aSettingWinsOverTheFileAndYieldsToTheOption() {
        String setting = " -X bootstrap.servers=" + other.bootstrap();
        CommandRun.of("topic create bySetting" + setting + withFile).succeeded();
        CommandRun.of("topic create byOption -b " + inFile.bootstrap() + setting)
                .succeeded();

        assertThat(topics(other)).contains("bySetting").doesNotContain("byOption");
    }
}
