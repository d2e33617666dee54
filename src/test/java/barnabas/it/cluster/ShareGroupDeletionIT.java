package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.coordinator.CoordinatorRequests;
import barnabas.group.RedeliveryGroups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
@Tag("shared-cluster")
class ShareGroupDeletionIT {
    @RegisterExtension
    private static final SharedCluster shared = new SharedCluster();

    private static final String OFFSETS = "__consumer_offsets";
    private static final String PREFIX = "senders-";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    /** Rule Q31. */
    @Test
    void aShareGroupTakesThePositionOfSendingBackWithItWhicheverBrokerHasThat() throws Exception {
        Cluster cluster = shared.take();
        Admin admin = cluster.admin();
        cluster.createTopic(JOBS.topic(), 1, Map.of());
        cluster.awaitInSync(OFFSETS, Duration.ofMinutes(1));
        List<TopicPartitionInfo> coordinators = cluster.describe(OFFSETS).partitions();
        List<String> groups = List.of(named(coordinators, true), named(coordinators, false));
        for (String group : groups) {
            await("the coordinator knows the topic")
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterShareGroupOffsets(group, Map.of(JOBS, 0L))
                            .all()
                            .get());
            await("the coordinator knows the topic")
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterConsumerGroupOffsets(
                                    RedeliveryGroups.of(group), Map.of(JOBS, new OffsetAndMetadata(0)))
                            .all()
                            .get());
        }
        assertThat(groupsOfThisTest(admin)).hasSize(4);

        admin.deleteShareGroups(groups).all().get();
        assertThat(groupsOfThisTest(admin)).isEmpty();
    }

    private static List<String> groupsOfThisTest(Admin admin) throws Exception {
        return admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .filter(id -> id.contains(PREFIX))
                .toList();
    }

    /** A share group whose position of sending back is on the same broker, or on another one. */
    private static String named(List<TopicPartitionInfo> coordinators, boolean together) {
        return IntStream.range(0, 1000)
                .mapToObj(number -> PREFIX + number)
                .filter(group -> (brokerOf(group, coordinators) == brokerOf(RedeliveryGroups.of(group), coordinators))
                        == together)
                .findFirst()
                .orElseThrow();
    }

    private static int brokerOf(String group, List<TopicPartitionInfo> coordinators) {
        return coordinators
                .get(CoordinatorRequests.partitionOf(group, coordinators.size()))
                .leader()
                .id();
    }
}
