package barnabas.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventJsonTest {
    @Test
    void anEventIsOneLineWithoutEmptyFields() {
        StoredEvent stored = new StoredEvent(
                17,
                1,
                Event.of(EventKind.LEADER_ELECTED, 1_000, "broker 2 does not answer")
                        .at("orders", 3)
                        .took(12)
                        .with("epoch", 5));

        assertThat(EventJson.encode(stored))
                .isEqualTo(
                        "{\"sequence\":17,\"time\":\"1970-01-01T00:00:01Z\",\"broker\":1,\"kind\":\"leader-elected\","
                                + "\"topic\":\"orders\",\"partition\":3,\"cause\":\"broker 2 does not answer\",\"tookMs\":12,"
                                + "\"details\":{\"epoch\":\"5\"}}");
        assertThat(EventJson.decode(EventJson.encode(stored))).contains(stored);
        assertThat(EventJson.encode(new StoredEvent(1, 1, Event.of(EventKind.BROKER_STOPPING, 0, "a signal"))))
                .isEqualTo(
                        "{\"sequence\":1,\"time\":\"1970-01-01T00:00:00Z\",\"broker\":1,\"kind\":\"broker-stopping\","
                                + "\"cause\":\"a signal\"}");
    }

    @Test
    void aNameIsNotCutWithinACharacter() {
        for (String before : new String[] {"", "x"}) {
            String topic = Event.of(EventKind.REQUEST_REFUSED, 0, "no such topic")
                    .at(before + "\uD83E\uDD80".repeat(129))
                    .topic();
            assertThat(topic).endsWith("\uD83E\uDD80…").hasSizeLessThanOrEqualTo(Event.NAME_CHARS_MAX);
        }
    }

    @Test
    void invalidLinesAreIgnored() {
        for (String line : new String[] {
            "",
            "null",
            "[]",
            "{",
            "{\"kind\":\"leader-elected\"}",
            "{\"time\":\"1970-01-01T00:00:00Z\",\"kind\":\"of later\"}"
        }) {
            assertThat(EventJson.decode(line)).as(line).isEmpty();
        }
    }
}
