package barnabas.events;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditLogTest {
    private static final Requester ANNA = new Requester("User:anna", "192.0.2.7");

    @Test
    void eventsNameUsersOnlyFromTheFeatureLevelThatHasThem() {
        List<Event> stored = new ArrayList<>();
        for (int level : List.of(FeatureLevel.REQUESTERS - 1, FeatureLevel.REQUESTERS)) {
            AuditLog log = new AuditLog(stored::add, () -> level);
            log.emit(Event.of(EventKind.TOPIC_CREATED, 1, "created automatically"));
            new ChangeEvents(log, ANNA, "DeleteGroups").groupDeleted("billing");
        }

        assertThat(stored).map(Event::principal).containsExactly(null, null, "User:anna");
    }

    @ParameterizedTest
    @CsvSource({"anna, true", "User:anna, true", "ann, false", "Anna, false"})
    void aFilterTakesTheUserWithOrWithoutItsType(String user, boolean matches) {
        EventFilter filter = new EventFilter(null, -1, null, user, Set.of(), 0, -1, 1);
        Event event = Event.of(EventKind.GROUP_DELETED, 1, "requested");

        assertThat(filter.matches(new StoredEvent(1, 1, event.by(ANNA)))).isEqualTo(matches);
        assertThat(filter.matches(new StoredEvent(1, 1, event))).isFalse();
    }
}
