package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.japi.Pair;
import barnabas.client.Committer;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.Subscriptions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Where a consumer begins to read. */
final class StartOffsets extends Programs {
    StartOffsets(Setup setup) {
        super(setup);
    }

    @Case
    void aPartitionWithoutAManualOffsetBeginsAtTheCommittedOffset() throws Exception {
        input.create(2).write(0, 0, 10).write(1, 100, 110);
        group().commit(input.partition(0), 4);
        DrainingControl<Done> control = Consumer.committablePartitionedManualOffsetSource(
                        consumerFromLatest(),
                        Subscriptions.topics(input.name()),
                        assigned -> CompletableFuture.completedFuture(Map.of(input.partition(1), 9L)))
                .flatMapMerge(10, Pair::second)
                .map(this::process)
                .toMat(Committer.sink(quickCommitter()), Consumer::createDrainingControl)
                .run(system());

        group().awaitCommitted(20);
        drain(control);
        assertThat(processed).containsExactlyInAnyOrder("4", "5", "6", "7", "8", "9", "109");
    }

    @Case(notOnAlpakka = "auto.offset.reset decides, so with earliest it reads the whole partition")
    void aTimeAfterTheLastRecordYieldsOnlyNewRecords() throws Exception {
        input.create(1).write(0, 0, 10);
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        Consumer.plainSource(consumer(), Subscriptions.assignmentOffsetsForTimes(input.partition(0), tomorrow))
                .runForeach(record -> processed.add(record.value()), system());

        input.writeUntil("new", () -> !processed.isEmpty());
        assertThat(processed).containsOnly("new");
    }

    @Case(notOnAlpakka = "a member without commits that joins again begins at latest")
    void aFencedMemberJoinsAgainAndContinuesWhereItWas() throws Exception {
        input.create(2);
        AtomicBoolean reading = new AtomicBoolean();
        Consumer.plainSource(consumerFromLatest(), Subscriptions.topics(input.name()))
                .map(ConsumerRecord::value)
                .filter(value -> {
                    reading.set(true);
                    return !value.equals("first");
                })
                .mapAsync(1, gate::passLater)
                .runForeach(processed::add, system());
        input.writeUntil("first", reading::get);
        input.write(0, 0, 100);
        gate.awaitArrivals(1);
        // No record of this partition has been emitted when the member is fenced.
        input.write(1, 100, 200);

        group().admin()
                .removeMembersFromConsumerGroup(group().id(), new RemoveMembersFromConsumerGroupOptions())
                .all()
                .get();
        group().awaitMembers(2);
        gate.open();
        input.write(0, 200, 201).write(1, 201, 202);
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrderElementsOf(numbers(0, 202)));
    }
}
