package barnabas.management.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventSummariesTest {
    private static final long START = 1_000_000;

    @Test
    void reportsOfSeveralBrokersAboutAnotherBrokerShareOneRow() {
        var rows = EventSummaries.rows(List.of(suspected(1, 0), suspected(3, 400)));

        assertThat(rows).hasSize(1);
        assertThat(rows.get(0)).containsEntry("brokers", List.of(1, 3)).containsEntry("tone", "bad");
    }

    @Test
    void eachNewLeaderHasItsOwnRow() {
        var rows = EventSummaries.rows(List.of(elected(1, 0, 0), elected(3, 1, 10), elected(1, 2, 20)));

        assertThat(rows).hasSize(2);
        assertThat(rows.get(1).get("subjects").toString()).contains("orders-0", "orders-2");
        assertThat(rows.get(1)).containsEntry("brokers", List.of(1)).containsEntry("tookMs", 20L);
    }

    @Test
    void movesWithTheSameReasonShareARowAndASingleOneKeepsItsFigures() {
        var rows = EventSummaries.rows(List.of(
                moved(0, "rack: east has 2"),
                moved(1, "rack: west has 3"),
                moved(2, "draining: broker 3 is draining")));
        assertThat(rows)
                .extracting(row -> row.get("cause") + " " + row.get("details"))
                .containsExactly("draining: broker 3 is draining {state=under way, to=[2]}", "rack {state=under way}");
    }

    private static Map<String, Object> moved(int partition, String cause) {
        return Map.of(
                "time",
                Instant.ofEpochMilli(START).toString(),
                "broker",
                1,
                "kind",
                "replicas-moved",
                "topic",
                "orders",
                "partition",
                partition,
                "cause",
                cause,
                "details",
                Map.of("state", "under way", "to", "[" + partition + "]"));
    }

    @Test
    void aLaterEventHasItsOwnRowAndTheNewestRowIsFirst() {
        var rows = EventSummaries.rows(List.of(suspected(1, 0), suspected(1, 60_000)));

        assertThat(rows).extracting(row -> row.get("timeMs")).containsExactly(START + 60_000, START);
    }

    @Test
    void marksAtTheSameTimeAreMergedAndThoseOutsideAreOmitted() {
        Map<String, Object> drawn = Timeline.of(
                List.of(
                        elected(1, 0, -5000),
                        elected(1, 0, 0),
                        elected(1, 1, 10),
                        elected(2, 2, 10),
                        elected(9, 0, 10)),
                List.of(1, 2),
                START,
                START + 3_600_000);

        assertThat((List<?>) drawn.get("marks")).hasSize(2);
        assertThat(drawn.get("marks").toString()).contains("more=1");
        assertThat((List<?>) drawn.get("lanes")).hasSize(2);
    }

    private static Map<String, Object> suspected(int teller, long afterMs) {
        return Map.of(
                "time",
                Instant.ofEpochMilli(START + afterMs).toString(),
                "broker",
                teller,
                "kind",
                "broker-doubted",
                "cause",
                "its heartbeats have stopped",
                "details",
                Map.of("of", "broker 2"));
    }

    private static Map<String, Object> elected(int broker, int partition, long afterMs) {
        return Map.of(
                "time",
                Instant.ofEpochMilli(START + afterMs).toString(),
                "broker",
                broker,
                "kind",
                "leader-elected",
                "topic",
                "orders",
                "partition",
                partition,
                "cause",
                "broker 2, the former leader, does not answer",
                "tookMs",
                (int) Math.max(0, afterMs),
                "details",
                Map.of("epoch", Integer.toString(partition)));
    }

    @Test
    void aLostElectionIsNoFailure() {
        assertThat(EventSummaries.tone("election-lost")).isEqualTo("info");
        assertThat(EventSummaries.FAILOVER_KINDS).doesNotContain("election-lost");
    }
}
