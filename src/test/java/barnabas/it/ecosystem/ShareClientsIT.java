package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members of share groups, which handle each job at least once. Each broker leads a partition of the jobs, so one of
 * these leaders dies.
 */
@Tag("ecosystem")
class ShareClientsIT {
    private static final int PARTITIONS = 3;

    @RegisterExtension
    private static final Brokers brokers = new Brokers();

    @TempDir
    private Path folder;

    @Test
    void springsShareListenersAcceptReleaseAndReject() throws Exception {
        Workload workload = jobs("spring-share", SpringKafkaIT::result);

        try (Program spring = JavaProgram.start(
                "spring-share",
                folder,
                "--spring.kafka.bootstrap-servers=" + brokers.bootstrap(),
                "--jobs=" + workload.inputs(),
                "--results=" + workload.outputs())) {
            finish(workload, spring);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"implicit", "explicit"})
    void librdkafkasShareConsumerFinishesAllJobs(String mode) throws Exception {
        String program = compileWorker().toString();
        Workload workload =
                jobs("librdkafka-" + mode, mode.equals("explicit") ? SpringKafkaIT::result : job -> job + " done");

        try (Program worker = Program.start(
                folder.resolve("out"),
                Map.of(),
                List.of(program, brokers.bootstrap(), mode, workload.inputs(), workload.outputs()))) {
            finish(workload, worker);
            worker.close();
            assertThat(worker.awaitEnd(Duration.ZERO)).as(worker::output).isZero();
        }
    }

    /** The librdkafka of Debian and of conda-forge is too old. The client for JavaScript builds a newer one. */
    private Path compileWorker() throws Exception {
        Path library = Program.install("confluent-kafka-javascript")
                .resolve("node_modules/@confluentinc/kafka-javascript/build/deps");
        Path program = folder.resolve("share_worker");
        List<String> command = List.of(
                "gcc",
                "-Wall",
                "-Werror",
                "-I" + library.resolve("include"),
                Program.SOURCES.resolve("clients/share_worker.c").toString(),
                library.resolve("librdkafka.so").toString(),
                "-Wl,-rpath," + library,
                "-o" + program);
        try (Program gcc = Program.start(folder.resolve("gcc.out"), Map.of(), command)) {
            assertThat(gcc.awaitEnd(Duration.ofMinutes(1))).as(gcc::output).isZero();
        }
        return program;
    }

    /** The group has the name of the topic with the jobs, and begins at its start. */
    private static Workload jobs(String program, IntFunction<String> result) throws Exception {
        Workload workload = Workload.create(brokers, program, PARTITIONS, Integer::toString, result);
        brokers.electPreferredLeaders();
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        brokers.cluster()
                .admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, workload.inputs()), List.of(earliest)))
                .all()
                .get(30, TimeUnit.SECONDS);
        return workload;
    }

    private static void finish(Workload workload, Program program) throws Exception {
        workload.run(program);

        assertThat(Set.copyOf(workload.results())).isEqualTo(Set.copyOf(workload.expected()));
        String group = workload.inputs();
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(brokers.cluster()
                                .admin()
                                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo(group)
                                .get(30, TimeUnit.SECONDS)
                                .values())
                        .as(program::output)
                        .hasSize(PARTITIONS)
                        .allSatisfy(offsets -> assertThat(offsets.lag()).contains(0L)));
    }
}
