package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Spring Kafka with retry topics, which handle each record at least once. */
@Tag("ecosystem")
class SpringKafkaIT {
    @RegisterExtension
    private static final Brokers brokers = new Brokers();

    @TempDir
    private Path folder;

    @Test
    void eachOrderIsHandledRepeatedOrGivenUp() throws Exception {
        Workload workload = Workload.create(brokers, "spring-kafka", 1, Integer::toString, SpringKafkaIT::result);
        try (Program spring = JavaProgram.start(
                "spring-kafka",
                folder,
                "--spring.kafka.bootstrap-servers=" + brokers.bootstrap(),
                "--orders=" + workload.inputs(),
                "--results=" + workload.outputs())) {
            workload.run(spring);
        }
        assertThat(Set.copyOf(workload.results())).isEqualTo(Set.copyOf(workload.expected()));
    }

    /** Each fiftieth order fails at first, and each fifth of those always. */
    static String result(int order) {
        if (order % 250 == 0) {
            return order + " dead";
        }
        return order + (order % 50 == 0 ? " repeated" : " done");
    }
}
