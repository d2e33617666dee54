package barnabas.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OpenApiTest extends ManagementTestBase {
    private static final List<String> METHODS = List.of("get", "post", "put", "delete", "patch");

    /** An unknown method returns 405. An unknown path returns the 404 of akka-http. */
    @Test
    void theDescriptionListsExactlyTheMethodsOfEachPath() {
        JsonNode paths = node.json(server, "/api/openapi.json").at("/paths");
        assertThat(paths).isNotEmpty();
        paths.properties().forEach(path -> {
            String place = path.getKey()
                    .replace("{topic}", "orders")
                    .replace("{partition}", "0")
                    .replace("{broker}", "1")
                    .replace("{group}", "kitchen")
                    .replace("{subject}", "orders-value")
                    .replace("{mirror}", "old")
                    .replace("{version}", "1")
                    .replace("{id}", "copy");
            for (String method : METHODS) {
                if (method.equals("get") && place.endsWith("/stream")) {
                    continue; // streams do not end
                }
                int status = node.send(server, method.toUpperCase(java.util.Locale.ROOT), place)
                        .statusCode();
                String described = method + " " + place;
                if (path.getValue().has(method)) {
                    assertThat(status).as(described).isNotEqualTo(405);
                } else {
                    assertThat(status).as(described).isEqualTo(405);
                }
            }
        });
    }

    @Test
    void referencesResolveAndOperationIdsAreUnique() {
        JsonNode description = node.json(server, "/api/openapi.json");
        assertThat(description.at("/openapi").asText()).startsWith("3.1");
        List<JsonNode> references = new ArrayList<>(description.findValues("$ref"));
        assertThat(references).isNotEmpty();
        for (JsonNode reference : references) {
            assertThat(description.at(reference.asText().substring(1)).isObject())
                    .as(reference.asText())
                    .isTrue();
        }
        Set<String> names = new HashSet<>();
        description
                .findValues("operationId")
                .forEach(name ->
                        assertThat(names.add(name.asText())).as(name.asText()).isTrue());
    }

    /** Records define the responses. The description must have each of their fields. */
    @Test
    void theSchemasHaveTheFieldsOfTheResponses() {
        JsonNode schemas = node.json(server, "/api/openapi.json").at("/components/schemas");
        assertThat(ApiAnswers.all()).isNotEmpty();
        for (Class<?> answer : ApiAnswers.all()) {
            String name = answer.getSimpleName();
            if (schemas.has(name)) {
                List<String> fields = Arrays.stream(answer.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList();
                List<String> described = new ArrayList<>();
                schemas.at("/" + name + "/properties").fieldNames().forEachRemaining(described::add);
                assertThat(described).as(name).containsExactlyElementsOf(fields);
            }
        }
    }
}
