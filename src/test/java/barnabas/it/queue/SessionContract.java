package barnabas.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import barnabas.it.Jobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions and acknowledgements beyond a plain poll loop. The broker creates topics by itself, as by default. */
abstract class SessionContract extends ShareContract {
    /** The client of a slow worker has fetched again before the acknowledgement comes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWorkerMayFetchOnOneConnectionAndAcknowledgeOnAnother(boolean isSlow) throws Exception {
        queue.send(queue.partition(), Jobs.numbers(0, 20));
        try (TwoSocketWorker worker = new TwoSocketWorker(bootstrap(), queue)) {
            List<Long> first = worker.take(10);
            if (!isSlow) {
                assertThat(worker.accept(first)).isEqualTo(Errors.NONE);
            }
            List<Long> second = worker.take(10);
            if (isSlow) {
                assertThat(worker.fetch(10)).isEmpty();
                assertThat(worker.accept(first)).isEqualTo(Errors.NONE);
            }

            assertThat(worker.accept(second)).isEqualTo(Errors.NONE);
            assertThat(second).hasSize(10).doesNotContainAnyElementsOf(first);
            queue.awaitLag(0);
        }
    }

    @Test
    void offsetsBelowTheStartOffsetAreSkipped() throws Exception {
        queue.send(queue.partition(), Jobs.numbers(0, 10));
        try (TwoSocketWorker worker = new TwoSocketWorker(bootstrap(), queue)) {
            List<Long> locked = worker.take(10);

            assertThat(Stream.of(2, 2, 4).map(count -> worker.accept(locked.subList(0, count))))
                    .containsOnly(Errors.NONE);
            queue.awaitLag(6);
        }
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2})
    void shareGroupsCanBeSwitchedOnAlthoughTheyAre(short version) throws Exception {
        assumeFalse(isKafka() && version == 1, "for Apache Kafka, this is a downgrade");
        var update = Map.of("share.version", new FeatureUpdate(version, FeatureUpdate.UpgradeType.UPGRADE));

        assertThat(queue.admin()
                        .updateFeatures(update, new UpdateFeaturesOptions())
                        .all())
                .succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void theManualsLongJobOutlastsTwoLocksAndRunsOnce() throws Exception {
        queue.set(Jobs.LOCK_MS, "4000");
        queue.send("9000");
        Worker worker = queue.worker(Mode.EXPLICIT_LIMIT, Map.of("max.poll.records", 1, "fetch.max.wait.ms", 500));
        List<Exception> refused = new ArrayList<>();
        worker.consumer()
                .setAcknowledgementCommitCallback(
                        (offsets, failure) -> Optional.ofNullable(failure).ifPresent(refused::add));

        try (LongJobExample example = new LongJobExample()) {
            var handled =
                    await().pollInSameThread().until(() -> example.poll(worker.consumer()), jobs -> !jobs.isEmpty());

            assertThat(Worker.deliveries(handled)).containsExactly("9000#1");
        }
        assertThat(worker.commit()).isEmpty();
        assertThat(refused).isEmpty();
        queue.assertNothingIsLeft();
    }
}
