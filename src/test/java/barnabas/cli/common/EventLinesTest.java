package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.events.Durations;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.StoredEvent;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventLinesTest {
    private final EventLines lines = new EventLines(ZoneOffset.UTC);

    @Test
    void anElectionIsDescribedInASentence() {
        Event elected = Event.of(EventKind.LEADER_ELECTED, 1_000, "broker 2, the former leader, does not answer")
                .at("orders", 3)
                .took(12)
                .with("epoch", 5)
                .with("before", 2);

        assertThat(lines.line(new StoredEvent(17, 1, elected)))
                .isEqualTo("1970-01-01 00:00:01.000  broker 1  orders-3: leads in epoch 5, after 12 ms:"
                        + " broker 2, the former leader, does not answer (before=2)\n");
        assertThat(lines.lineWithoutSubject(new StoredEvent(17, 1, elected))).doesNotContain("orders-3");
    }

    @Test
    void anEventOfASharePartitionAlwaysNamesItsGroupAndItsPartition() {
        StoredEvent full = new StoredEvent(
                1,
                1,
                Event.of(EventKind.SHARE_PARTITION_FULL, 0, "too many")
                        .at("mails", 3)
                        .ofGroup("mailers"));

        assertThat(List.of(lines.line(full), lines.lineWithoutSubject(full)))
                .allMatch(line -> line.endsWith("group mailers in mails-3: was full: too many\n"));
    }

    @Test
    void theBalancersEventsSayWhatMovesAndWhy() {
        Event moved = Event.of(EventKind.REPLICAS_MOVED, 0, "rack: east has 2")
                .at("orders", 3)
                .took(9);
        Stream<Event> events = Stream.of(
                Event.of(EventKind.BALANCE_PLANNED, 0, "leader-count: 9 and 0")
                        .with("moves", 4)
                        .with("bytes", 0),
                moved.with("state", "under way")
                        .with("from", "[1, 2]")
                        .with("to", "[1, 4, 2]")
                        .with("target", "[1, 4]"),
                moved.with("state", "done").with("from", "[1, 4, 2]").with("to", "[1, 4]"),
                Event.of(EventKind.LEADER_MOVED, 0, "leader-count: 9 and 0")
                        .at("orders", 3)
                        .with("from", 1)
                        .with("to", 4));
        assertThat(events.map(event ->
                        lines.lineWithoutSubject(new StoredEvent(1, 1, event)).split("  ", -1)[2]))
                .containsExactly(
                        "plans 4 moves to even out loads: leader-count: 9 and 0 (bytes=0)\n",
                        "its replicas move from [1, 2] to [1, 4]: rack: east has 2\n",
                        "its replicas have moved to [1, 4]: rack: east has 2\n",
                        "its leadership has moved from broker 1 to broker 4: leader-count: 9 and 0\n");
    }

    @Test
    void everyKindOfEventIsDescribedWithItsCause() {
        for (EventKind kind : EventKind.values()) {
            assertThat(lines.line(new StoredEvent(1, 1, Event.of(kind, 0, "because"))))
                    .as(kind.label())
                    .endsWith(": because\n");
        }
    }

    @Test
    void controlCharactersInEventsDoNotReachTheTerminal() {
        Event refused = Event.of(EventKind.REQUEST_REFUSED, 0, "\u001b[2J").with("clientId", "a\nb\u009b");

        assertThat(lines.line(new StoredEvent(1, 1, refused))).doesNotContain("\u001b", "a\nb", "\u009b");
    }

    @Test
    void durationsAreReadable() {
        assertThat(Durations.rounded(999)).isEqualTo("999 ms");
        assertThat(Durations.rounded(1_240)).isEqualTo("1.2 s");
        assertThat(Durations.rounded(3_600_000)).isEqualTo("60 min");
    }
}
