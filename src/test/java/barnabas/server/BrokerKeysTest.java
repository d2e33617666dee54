package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.KafkaName;
import barnabas.server.config.KafkaNames;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BrokerKeysTest {
    private static Map<String, String> keys(String settings) {
        return BrokerKeys.of(NodeConfig.of(ConfigFactory.parseString(settings)));
    }

    @Test
    void settingsThatEqualKafkasDefaultsAreOmitted() {
        assertThat(keys("")).doesNotContainKeys("log.retention.ms", "log.segment.bytes", "log.retention.bytes");
    }

    @Test
    void changedSettingsAreListedUnderKafkasNames() {
        assertThat(keys("barnabas.log { retention-age = 1h, flush = os }"))
                .containsEntry("log.retention.ms", "3600000")
                .containsEntry("barnabas.flush", "os");
    }

    /** In Kafka, all threads share one buffer. */
    @Test
    void theCleanersBufferIsTheSumForAllThreads() {
        assertThat(keys("barnabas.log.cleaner { threads = 2, dedupe-buffer-bytes = 1 MiB }"))
                .containsEntry("log.cleaner.threads", "2")
                .containsEntry("log.cleaner.dedupe.buffer.size", "2097152");
    }

    @Test
    void theBrokerIdIsAlwaysListed() {
        assertThat(keys("barnabas.broker-id = 7"))
                .containsEntry("broker.id", "7")
                .containsEntry("node.id", "7");
    }

    @Test
    void aSettingIsListedUnderTheKafkaNameThatAFileCanUse() {
        String changed = """
                node.id=1
                broker.rack=a
                replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
                log.dirs=/var/lib/kafka
                auto.create.topics.enable=false
                num.partitions=2
                default.replication.factor=2
                socket.request.max.bytes=2000000
                message.max.bytes=1000000
                connections.max.idle.ms=50000
                log.segment.bytes=2000000
                log.roll.ms=50000
                log.retention.bytes=2000000
                log.retention.ms=50000
                log.retention.check.interval.ms=50000
                log.cleaner.dedupe.buffer.size=2000000
                log.cleaner.io.max.bytes.per.second=2000000.0
                log.cleaner.backoff.ms=50000
                offsets.topic.num.partitions=2
                offsets.topic.replication.factor=2
                offsets.retention.minutes=50
                offset.metadata.max.bytes=2000
                transaction.state.log.num.partitions=2
                transaction.state.log.replication.factor=2
                transaction.two.phase.commit.enable=true
                transaction.max.timeout.ms=50000
                transactional.id.expiration.ms=50000
                group.initial.rebalance.delay.ms=2000
                group.min.session.timeout.ms=5000
                group.max.session.timeout.ms=50000
                group.max.size=200
                group.consumer.session.timeout.ms=50000
                group.consumer.min.session.timeout.ms=40000
                group.consumer.max.session.timeout.ms=70000
                group.consumer.heartbeat.interval.ms=6000
                group.consumer.min.heartbeat.interval.ms=4000
                group.consumer.max.heartbeat.interval.ms=20000
                group.consumer.max.size=200
                group.consumer.migration.policy=upgrade
                group.share.session.timeout.ms=50000
                group.share.min.session.timeout.ms=40000
                group.share.max.session.timeout.ms=70000
                group.share.heartbeat.interval.ms=6000
                group.share.min.heartbeat.interval.ms=4000
                group.share.max.heartbeat.interval.ms=20000
                group.share.max.size=20
                group.share.max.share.sessions=30
                group.share.record.lock.duration.ms=2000
                group.share.min.record.lock.duration.ms=1000
                group.share.max.record.lock.duration.ms=90000
                group.share.delivery.count.limit=4
                group.share.min.delivery.count.limit=3
                group.share.max.delivery.count.limit=20
                group.share.partition.max.record.locks=300
                group.share.min.partition.max.record.locks=200
                group.share.max.partition.max.record.locks=5000
                errors.deadletterqueue.topic.name.prefix=dead-
                errors.deadletterqueue.auto.create.topics.enable=true
                """;
        // A broker lists these settings under the names above.
        Set<String> otherNames =
                Set.of("broker.id", "log.dir", "log.roll.hours", "log.retention.hours", "log.retention.minutes");

        assertThat(keys("barnabas {\n" + changed + "\n}"))
                .containsAllEntriesOf(changed.lines()
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toMap(line -> line[0], line -> line[1])));
        assertThat(KafkaNames.ALL)
                .extracting(KafkaName::kafka)
                .allMatch(name -> otherNames.contains(name) || changed.contains(name + "="));
    }
}
