package barnabas.management;

import barnabas.MainClasses;
import barnabas.management.http.Json;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/** Makes the answers of {@code /api} available to tests in other packages. */
public final class ApiAnswers {
    private ApiAnswers() {}

    /** The records in the class {@code ...Views} of each subject, and that of an error. */
    public static List<Class<?>> all() {
        return MainClasses.named("barnabas\\.management\\..*(Views\\$\\w+|Json\\$Failure)").stream()
                .filter(Class::isRecord)
                .toList();
    }

    public static JsonNode json(Object view) throws JsonProcessingException {
        return new ObjectMapper().readTree(Json.text(view));
    }
}
