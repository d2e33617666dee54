package barnabas.released;

import barnabas.controller.ControllerRequest;
import barnabas.controller.RequestEvents;
import barnabas.events.EventJson;
import barnabas.events.StoredEvent;
import barnabas.management.ApiAnswers;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Users' programs and dashboards read the JSON of {@code /api}. */
class AnswersTest {
    @Test
    void everyReleasedAnswerHasItsComponents() throws JsonProcessingException {
        Samples samples = new Samples();
        Set<String> today = new TreeSet<>();
        for (Class<?> view : ApiAnswers.all()) {
            for (Object answer : samples.of(view)) {
                today.addAll(Shape.of(view.getSimpleName(), ApiAnswers.json(answer)));
            }
        }
        Released.requireAll(
                "answers.txt",
                today,
                "Users' programs read this from /api. A component that was renamed needs its old name"
                        + " in @JsonProperty. New components are allowed. The first word is the name of a"
                        + " record, which users do not see: after renaming the class, change the list.");
    }

    @Test
    void everyReleasedEventHasItsNames() throws JsonProcessingException {
        Samples samples = new Samples();
        Set<String> today = new TreeSet<>();
        for (Object event : samples.of(StoredEvent.class)) {
            today.addAll(shape((StoredEvent) event));
        }
        for (Object request : samples.of(ControllerRequest.class)) {
            shape(new StoredEvent(1, 1, RequestEvents.refused(request))).stream()
                    .filter(line -> line.contains("request"))
                    .forEach(today::add);
        }
        Released.requireAll(
                "events.txt",
                today,
                "Events of that release are on disk, its brokers send them, and users filter them."
                        + " New kinds and new details are allowed.");
    }

    private static Set<String> shape(StoredEvent event) throws JsonProcessingException {
        return Shape.of("event", new ObjectMapper().readTree(EventJson.encode(event)));
    }
}
