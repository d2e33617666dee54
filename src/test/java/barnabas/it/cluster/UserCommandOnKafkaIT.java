package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Apache Kafka refuses a request that changes two credentials of one user. */
@Tag("kafka")
class UserCommandOnKafkaIT {
    @Test
    void aUserIsCreatedAndDeletedWithAllMechanisms() throws Exception {
        Assumptions.assumeTrue(Files.isDirectory(KafkaNode.LIBRARY), "no Kafka in " + KafkaNode.LIBRARY);
        try (KafkaNode kafka = KafkaNode.cluster(1, Map.of()).get(0)) {
            kafka.launch();
            kafka.awaitStarted();
            String at = " --bootstrap " + kafka.bootstrap();

            CommandRun.withInput("ripe pears\n", "user create kim" + at).succeeded();
            await().untilAsserted(() ->
                    assertThat(CommandRun.of("user list" + at).succeeded()).contains("SCRAM-SHA-256, SCRAM-SHA-512"));

            CommandRun.of("user delete kim" + at).succeeded();
            await().untilAsserted(() ->
                    assertThat(CommandRun.of("user list" + at).succeeded()).doesNotContain("kim"));
        }
    }
}
