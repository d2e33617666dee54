package barnabas.it.streams.ordinary;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.streams.Library;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** A consumer group, as Kafka's own admin client sees it. */
record Group(String id, Admin admin) {
    static final Duration SHORT_SESSION = Duration.ofSeconds(4);
    static final Duration BEYOND_SHORT_SESSION = SHORT_SESSION.plusSeconds(2);

    /**
     * Members of the classic protocol, as in Alpakka Kafka, choose their session timeout. For the consumer protocol,
     * it is a setting of the group.
     *
     * @return the properties for the consumers
     */
    Map<String, String> shortenSessions() throws Exception {
        Map<String, String> times =
                Map.of("session.timeout.ms", Long.toString(SHORT_SESSION.toMillis()), "heartbeat.interval.ms", "500");
        if (Library.isAlpakka()) {
            return times;
        }
        List<AlterConfigOp> changes = times.entrySet().stream()
                .map(time -> new ConfigEntry("consumer." + time.getKey(), time.getValue()))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        // The kafka-clients of Alpakka Kafka lacks this constant.
        ConfigResource group = new ConfigResource(ConfigResource.Type.valueOf("GROUP"), id);
        admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
        return Map.of();
    }

    Map<TopicPartition, OffsetAndMetadata> offsets() throws Exception {
        return admin.listConsumerGroupOffsets(id)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    /** The sum over all partitions. */
    long committed() throws Exception {
        return offsets().values().stream().mapToLong(OffsetAndMetadata::offset).sum();
    }

    void awaitCommitted(long sum) {
        await().untilAsserted(
                        () -> assertThat(committed()).as("committed offsets").isEqualTo(sum));
    }

    void commit(TopicPartition partition, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(id, Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** The number of partitions of each member. */
    Map<String, Integer> members() throws Exception {
        return descriptions().stream()
                .collect(toMap(
                        MemberDescription::consumerId,
                        member -> member.assignment().topicPartitions().size()));
    }

    private Collection<MemberDescription> descriptions() throws Exception {
        try {
            return admin.describeConsumerGroups(List.of(id)).all().get().get(id).members();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof GroupIdNotFoundException) {
                return List.of();
            }
            throw failed;
        }
    }

    /** @param partitions how many each member has */
    void awaitMembers(Integer... partitions) {
        await().untilAsserted(() ->
                assertThat(members().values()).as("partitions of each member").containsExactlyInAnyOrder(partitions));
    }

    void assertThatMembersStayFor(Duration time) throws Exception {
        Map<String, Integer> before = members();
        assertThat(before).as("members").isNotEmpty();
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; Thread.sleep(250)) {
            assertThat(members()).as("members").isEqualTo(before);
        }
    }
}
