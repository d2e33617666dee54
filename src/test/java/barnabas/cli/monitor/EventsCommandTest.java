package barnabas.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventsCommandTest {
    @Test
    void sinceAcceptsADurationOrATime() {
        Instant now = Instant.parse("2026-01-31T12:00:00Z");

        assertThat(EventsCommand.since("10m", now)).isEqualTo(Instant.parse("2026-01-31T11:50:00Z"));
        assertThat(EventsCommand.since("1d", now)).isEqualTo(Instant.parse("2026-01-30T12:00:00Z"));
        assertThat(EventsCommand.since("2026-01-01T00:00:00Z", now)).isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
        assertThatThrownBy(() -> EventsCommand.since("yesterday", now)).hasMessageContaining("--since 'yesterday'");
    }
}
