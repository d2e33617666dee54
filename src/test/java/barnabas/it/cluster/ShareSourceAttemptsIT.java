package barnabas.it.cluster;

import static barnabas.it.Jobs.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.stream.KillSwitches;
import akka.stream.RestartSettings;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import barnabas.cli.CommandRun;
import barnabas.client.ShareMessage;
import barnabas.it.Jobs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A share source with partitions on three brokers costs good jobs no attempts that kill them (rules Q35, Q39). */
@Tag("cluster")
class ShareSourceAttemptsIT {
    private static final List<Integer> PARTITIONS = List.of(0, 1, 2);
    private static final int DELIVERY_LIMIT = 5;
    private static final Cluster cluster = Cluster.barnabas();
    private static ActorSystem system;

    @BeforeAll
    static void start() throws Exception {
        system = Jobs.newSystem();
        cluster.start();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
        system.terminate();
        Jobs.got(system.getWhenTerminated());
    }

    private static Jobs jobs(String name, int count) throws Exception {
        Jobs jobs =
                new Jobs(cluster.clients(), system, name).create(PARTITIONS.size(), 1, Map.of(Jobs.BACKOFF_MS, "0"));
        jobs.send(numbers(0, count), PARTITIONS, Map.of());
        assertThat(PARTITIONS)
                .map(partition -> cluster.leader(name, partition).id())
                .doesNotHaveDuplicates();
        return jobs;
    }

    @Test
    void takingOneJobAtATimeCostsNoOtherJobAnAttempt() throws Exception {
        Jobs jobs = jobs("singles", 12);

        for (int call = 0; call < 6; call++) {
            assertThat(CommandRun.of("consume singles --queue singles --max 1 --format json --bootstrap "
                                    + cluster.bootstrap())
                            .succeeded())
                    .contains("\"deliveryCount\":1,");
            assertThat(jobs.accept(1)).singleElement().asString().endsWith("#1");
        }
    }

    /** Invariant QI9. Each good job outlasts the stream that the poison fails, so all reach their last delivery. */
    @Test
    void onlyThePoisonJobDies() throws Exception {
        Jobs jobs = jobs("poisoned", 8);
        Queue<String> accepted = new ConcurrentLinkedQueue<>();
        Queue<String> notAlone = new ConcurrentLinkedQueue<>();
        Duration pause = Duration.ofMillis(50);

        var killSwitch = RestartSource.onFailuresWithBackoff(RestartSettings.create(pause, pause, 0), () -> {
                    Set<ShareMessage<String, String>> inWork = ConcurrentHashMap.newKeySet();
                    return jobs.source().mapAsyncUnordered(8, message -> work(message, inWork, accepted, notAlone));
                })
                .viaMat(KillSwitches.single(), Keep.right())
                .to(Sink.ignore())
                .run(system);

        try {
            await().untilAsserted(() -> assertThat(accepted).containsExactlyInAnyOrderElementsOf(numbers(1, 8)));
            await().untilAsserted(() -> assertThat(cluster.broker(1).get("/api/events?group=poisoned"))
                    .containsOnlyOnce("share-records-failed")
                    .contains("1 out of attempts"));
            assertThat(notAlone).isEmpty();
        } finally {
            killSwitch.shutdown();
        }
    }

    private static CompletionStage<Boolean> work(
            ShareMessage<String, String> message,
            Set<ShareMessage<String, String>> inWork,
            Queue<String> accepted,
            Queue<String> notAlone) {
        inWork.add(message);
        if (inWork.size() > 1 && inWork.stream().anyMatch(each -> each.deliveryCount() == DELIVERY_LIMIT)) {
            notAlone.add(inWork.toString());
        }
        String job = message.record().value();
        long workMs = job.equals("0") ? 500 : message.deliveryCount() == DELIVERY_LIMIT ? 700 : 4000;
        return CompletableFuture.runAsync(
                        () -> inWork.remove(message), CompletableFuture.delayedExecutor(workMs, TimeUnit.MILLISECONDS))
                .thenCompose(done -> job.equals("0")
                        ? CompletableFuture.failedFuture(new IllegalStateException("poison"))
                        : message.accept().thenApply(confirmed -> accepted.add(job)));
    }
}
