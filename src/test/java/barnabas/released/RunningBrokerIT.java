package barnabas.released;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks the released names that only a running broker can confirm. {@code MetricsDocsIT} checks the metrics. */
class RunningBrokerIT {
    private static final String TOPIC = "orders";
    private static final String GROUP = "kitchen";

    @RegisterExtension
    static final BrokerProcess BROKER = brokerWithSchemaRegistry();

    private static BrokerProcess brokerWithSchemaRegistry() {
        BrokerProcess broker = BrokerProcess.create();
        broker.enableSchemaRegistry();
        return broker;
    }

    /** Gives the broker something to report. */
    @BeforeAll
    static void aTransactionWithARecordThatAGroupHasNotRead() throws Exception {
        try (Admin admin = Clients.of(BROKER).admin();
                Producer<byte[], byte[]> producer = Clients.of(BROKER).producer(Map.of("transactional.id", "copier"))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, new byte[10])).get();
            producer.commitTransaction();
            admin.alterConsumerGroupOffsets(GROUP, Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
    }

    @Test
    void everyReleasedAndNewRouteIsServed() throws Exception {
        try (BrokerProcess source = BrokerProcess.create().start()) {
            // The routes create a mirror with the name of this file.
            Path sources = Files.createDirectories(BROKER.folder().resolve("mirrors"));
            Files.writeString(sources.resolve("old.properties"), "bootstrap.servers=" + source.bootstrap());
            Routes routes = new Routes(BROKER);
            Released.requireEach("routes.txt", Released.newest("routes.txt"), routes::fault);
            assertThat(Files.readAllLines(Released.FOLDER.resolve("new-routes.txt")))
                    .allSatisfy(line -> assertThat(routes.fault(line)).isNull());
        }
    }

    @Test
    void everyReleasedVersionOfKafkasApisIsServed() {
        KafkaApis apis = KafkaApis.of(BROKER.kafkaPort());
        Released.requireEach("kafka-apis.txt", apis.lines(), apis::fault);
    }

    @Test
    void everyReleasedConfigurationOfTopicsBrokersAndGroupsIsAccepted() throws Exception {
        try (Admin admin = Clients.of(BROKER).admin()) {
            KafkaConfigs configs = KafkaConfigs.of(admin, Map.of("topic", TOPIC, "broker", "1", "group", GROUP));
            Released.requireEach("kafka-configs.txt", configs.lines(), configs::fault);
        }
    }

    @Test
    void theProgramForTheNewestReleasedClientCompilesAndRunsAsBefore(@TempDir Path folder) throws Exception {
        assertThatTheyRunAsBefore(program -> Released.isOfNewest(program.folder()), folder);
    }

    @Test
    @Tag("cluster")
    @Tag("side-by-side")
    void programsForOlderClientsCompileAndRunAsBefore(@TempDir Path folder) throws Exception {
        assertThatTheyRunAsBefore(program -> !Released.isOfNewest(program.folder()), folder);
    }

    private static void assertThatTheyRunAsBefore(Predicate<UserProgram> chosen, Path folder) throws Exception {
        List<UserProgram.Run> runs = new ArrayList<>();
        for (UserProgram program : UserProgram.all().stream().filter(chosen).toList()) {
            if (Released.isBeingRecorded(program.folder().getParent())) {
                program.record(BROKER.bootstrap(), folder);
            }
            Path compiled = Files.createTempDirectory(folder, "classes");
            assertThat(program.compile(compiled))
                    .as("%s: what users wrote against the client of this release must compile", program)
                    .isEmpty();
            runs.add(new UserProgram.Run(program, compiled));
            runs.add(new UserProgram.Run(program, program.folder()));
        }

        List<String> printed = UserProgram.run(BROKER.bootstrap(), runs, folder);

        for (int i = 0; i < runs.size(); i++) {
            assertThat(printed.get(i))
                    .as("%s: compiled today and compiled with its release, it must print the same", runs.get(i))
                    .isEqualTo(runs.get(i).program().prints());
        }
    }
}
