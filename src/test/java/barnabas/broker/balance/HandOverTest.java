package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import barnabas.broker.ProduceGate;
import barnabas.model.BrokerId;
import barnabas.partition.Replica;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a stopping broker hands over its leaderships. */
class HandOverTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final long NOW = 1_000_000;

    private final ProduceGate gate = new ProduceGate();

    /** The requested hand-overs, in their order. The test completes them. */
    private final List<CompletableFuture<Errors>> begun = Collections.synchronizedList(new ArrayList<>());

    private final List<BrokerId> asked = new ArrayList<>();

    private Replica replica(boolean leading, long producedMs) {
        return (Replica) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Replica.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "snapshot" -> new Replica.Snapshot(1, leading, leading, 0, 0, 0, 0, 0, 0);
                    case "producedMs" -> producedMs;
                    case "handOver" ->
                        leading ? begin() : fail("hand-over requested from a replica that does not lead");
                    case "transfer" -> {
                        asked.add((BrokerId) arguments[0]);
                        yield CompletableFuture.completedFuture(Errors.PREFERRED_LEADER_NOT_AVAILABLE);
                    }
                    default -> fail("unexpected call: " + method);
                });
    }

    private CompletableFuture<Errors> begin() {
        CompletableFuture<Errors> outcome = new CompletableFuture<>();
        begun.add(outcome);
        return outcome;
    }

    private List<Replica> idle(int leading) {
        List<Replica> all = new ArrayList<>();
        IntStream.range(0, leading).forEach(i -> all.add(replica(true, 0)));
        all.add(replica(false, NOW));
        return all;
    }

    private CompletableFuture<Long> handOver(List<Replica> replicas, Duration waveMax, Duration turnMax) {
        return new HandOver(gate, replica -> null, waveMax, turnMax)
                .handOverAll(replicas, NOW, LONG)
                .toCompletableFuture();
    }

    private boolean gateIsOpen() {
        CompletableFuture<Void> request = new CompletableFuture<>();
        gate.runOrQueue(() -> request.complete(null));
        return request.isDone();
    }

    @Test
    void busyPartitionsAreHandedOverTogetherWhileProducersWait() throws Exception {
        List<Replica> replicas = idle(1);
        replicas.add(replica(true, NOW - 500));
        replicas.add(replica(true, NOW));
        CompletableFuture<Long> count = handOver(replicas, LONG, LONG);
        assertThat(begun).as("the two busy partitions").hasSize(2);
        begun.get(0).complete(Errors.NONE);
        assertThat(gateIsOpen()).as("one hand-over is still running").isFalse();
        begun.get(1).complete(Errors.NONE);
        assertThat(gateIsOpen()).isTrue();
        Awaitility.await("the idle partitions follow").until(() -> begun.size() == 3);
        assertThat(gateIsOpen()).isTrue();
        begun.get(2).complete(Errors.NONE);
        assertThat(count.get(10, TimeUnit.SECONDS)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 120", "4, 28"})
    void theWavesOfManyBusyPartitionsAreAsSmallAsTheTimeAllows(int seconds, int waveSize) {
        List<Replica> replicas = new ArrayList<>();
        IntStream.range(0, 840).forEach(i -> replicas.add(replica(true, NOW)));
        new HandOver(gate, replica -> null, LONG, LONG).handOverAll(replicas, NOW, Duration.ofSeconds(seconds));
        for (int wave = 1; wave <= 840 / waveSize; wave++) {
            assertThat(begun).hasSize(wave * waveSize);
            assertThat(gateIsOpen()).isFalse();
            List.copyOf(begun).forEach(outcome -> outcome.complete(Errors.NONE));
        }
        assertThat(gateIsOpen()).isTrue();
    }

    @Test
    void producersDoNotWaitForAPartitionThatNoBrokerTakesOver() {
        List<Replica> replicas = idle(1);
        replicas.add(replica(true, NOW));
        handOver(replicas, SHORT, LONG);
        Awaitility.await("the gate opens").until(this::gateIsOpen);
        Awaitility.await("the idle partitions follow").until(() -> begun.size() == 2);
    }

    @Test
    void idlePartitionsAreHandedOverAFewAtATime() throws Exception {
        CompletableFuture<Long> count = handOver(idle(17), LONG, LONG);
        assertThat(begun).hasSize(2);
        for (int next = 0; next < 17; next++) {
            begun.get(next).complete(next == 5 ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.NONE);
            assertThat(begun).hasSize(Math.min(17, next + 3));
        }
        assertThat(count.get(1, TimeUnit.SECONDS)).isEqualTo(16);
    }

    @Test
    void manyPartitionsNeedNoMoreRoundsThanFew() {
        handOver(idle(1000), LONG, LONG);
        assertThat(begun).hasSize(50);
        begun.clear();
        handOver(idle(59), LONG, LONG);
        assertThat(begun).as("20 rounds of 3, not 30 of 2").hasSize(3);
    }

    @Test
    void aPartitionThatNoBrokerTakesOverDoesNotDelayOthers() throws Exception {
        CompletableFuture<Long> count = new HandOver(gate, replica -> null, LONG, SHORT)
                .handOverAll(idle(3), NOW, Duration.ofSeconds(1))
                .toCompletableFuture();
        assertThat(count.get(10, TimeUnit.SECONDS)).as("completed hand-overs").isZero();
        assertThat(begun).as("requested hand-overs").hasSize(3);
    }

    @Test
    void anotherReplicaTakesOverIfTheChosenOneCannot() throws Exception {
        BrokerId successor = new BrokerId(7);
        CompletableFuture<Long> count = new HandOver(gate, replica -> successor, LONG, LONG)
                .handOverAll(idle(1), NOW, LONG)
                .toCompletableFuture();
        assertThat(asked).containsExactly(successor);
        begun.get(0).complete(Errors.NONE);
        assertThat(count.get(1, TimeUnit.SECONDS)).isEqualTo(1);
    }

    @Test
    void aBrokerWithoutLeadershipsFinishesAtOnce() {
        assertThat(handOver(idle(0), LONG, LONG)).isCompletedWithValue(0L);
        assertThat(gateIsOpen()).isTrue();
    }
}
