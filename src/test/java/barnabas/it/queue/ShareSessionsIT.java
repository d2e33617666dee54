package barnabas.it.queue;

import static barnabas.it.queue.TestQueue.got;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Jobs;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@link SessionContract} with Barnabas, and the partitions that Apache Kafka 4.3.1 leaves without a worker. */
@Tag("cluster")
@Tag("side-by-side")
class ShareSessionsIT extends SessionContract {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create().with("groups.share.lock-duration-min = 1s");

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }

    @Override
    protected boolean isKafka() {
        return false;
    }

    private void raisePartitionsTo(int count) throws Exception {
        got(queue.admin()
                .createPartitions(Map.of(queue.name(), NewPartitions.increaseTo(count)))
                .all());
    }

    /** Rule Q41. */
    @Test
    void jobsInAnAddedPartitionCountAsLagAndAreDelivered() throws Exception {
        queue.send("old");
        queue.worker(Mode.IMPLICIT_BATCHES).accept(1);
        queue.closeWorkers();
        queue.set("share.auto.offset.reset", null);
        TopicPartition added = new TopicPartition(queue.name(), 1);

        raisePartitionsTo(2);
        queue.send(added, Jobs.numbers(0, 10));

        await().untilAsserted(() -> assertThat(queue.offsets())
                .hasEntrySatisfying(added, offsets -> assertThat(offsets.lag()).contains(10L)));
        assertThat(queue.worker(Mode.IMPLICIT_BATCHES).accept(10))
                .map(ConsumerRecord::value)
                .isEqualTo(Jobs.numbers(0, 10));
        assertThat(broker.get("/api/events?group=" + queue.name())).doesNotContain("share-records-expired");
    }

    /** Rule Q5. */
    @Test
    void aTopicThatIsDeletedWhileAWorkerPollsStaysDeleted() throws Exception {
        queue.send("job");
        Worker worker = queue.worker(Mode.IMPLICIT_BATCHES, Map.of("fetch.max.wait.ms", 500));
        worker.accept(1);
        worker.poll();

        got(queue.admin().deleteTopics(List.of(queue.name())).all());

        await().pollInSameThread()
                .during(Duration.ofSeconds(7))
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> {
                    assertThat(worker.poll()).isEmpty();
                    assertThat(got(queue.admin().listTopics().names())).doesNotContain(queue.name());
                });
    }

    @Test
    void idleWorkersGetTheJobsOfABusyOnesPartition() throws Exception {
        raisePartitionsTo(3);
        List<Worker> workers = Stream.generate(() -> queue.worker(Mode.IMPLICIT_BATCHES))
                .limit(3)
                .toList();
        await().pollInSameThread().ignoreExceptions().untilAsserted(() -> {
            workers.forEach(Worker::poll);
            var group = queue.describe();
            assertThat(group.members()).hasSize(3).allMatch(member -> member.memberEpoch() == group.groupEpoch());
        });

        // The first worker polls no more, as during a long job.
        Set<Integer> served = new HashSet<>();
        await().pollInSameThread().untilAsserted(() -> {
            // Again and again, because its last fetch may still take some.
            for (int partition = 0; partition < 3; partition++) {
                queue.send(new TopicPartition(queue.name(), partition), List.of("short"));
            }
            workers.subList(1, 3).forEach(idle -> idle.poll().forEach(job -> served.add(job.partition())));
            assertThat(served).containsExactlyInAnyOrder(0, 1, 2);
        });
    }
}
