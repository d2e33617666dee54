package barnabas.management;

import static barnabas.management.SecuredNode.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No part of a request's body is dropped without a word. */
class JsonBodiesTest {
    private static final String MESSAGES = "/api/topics/orders/messages";

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("orders", Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    static List<Operation> withBodies() {
        return Operation.all().stream()
                .filter(operation -> !operation.body().isEmpty())
                .toList();
    }

    private static JsonNode send(Operation operation, String body, int status) {
        HttpResponse<String> answer = broker.sendJson(ROOT, operation.method(), operation.pathFor("orders"), body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return TestNode.json(answer);
    }

    @Test
    void onlyAWholeNumberNamesAVoter() {
        for (String body : List.of("{\"remove\":true}", "{\"remove\":1.5}")) {
            assertThat(broker.post(ROOT, "/api/cluster/voters", body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
    }

    @ParameterizedTest
    @MethodSource("withBodies")
    void textAfterTheFirstValueIsRefused(Operation operation) {
        for (String more : List.of(operation.body(), "and", "]")) {
            assertThat(send(operation, operation.body() + "\n  " + more, 400)
                            .at("/error")
                            .asText())
                    .isEqualTo("The body has more text after its JSON value, at line 2, column 3. Send one value in"
                            + " each request.");
        }
    }

    @ParameterizedTest
    @MethodSource("withBodies")
    void anErrorNamesLineAndColumn(Operation operation) {
        assertThat(send(operation, "{\n\"a\": 1,\n\"b\" 2}", 400).at("/error").asText())
                .startsWith("The body is not valid JSON at line 3, column 5: ");
        assertThat(send(operation, "{\"a\":[1", 400).at("/error").asText())
                .startsWith("The body is not valid JSON at line 1, column 8: ")
                .doesNotContain("Source");
    }

    @ParameterizedTest
    @MethodSource("withBodies")
    void anUnknownFieldIsNamedAndTheDescribedOnesAreNot(Operation operation) {
        String body = "{\"colour\":1"
                + (operation.body().equals("{}") ? "}" : "," + operation.body().substring(1));

        assertThat(TestNode.json(broker.sendJson(ROOT, operation.method(), operation.pathFor("imagined"), body))
                        .at("/ignored"))
                .hasToString("[\"colour\"]");
    }

    @Test
    void aRecordIsWrittenAndTheAnswerNamesWhatItLacks() {
        HttpResponse<String> answer = broker.post(
                ROOT, MESSAGES, "{\"Key\":\"k\",\"header\":{},\"value\":\"v\",\"headers\":{\"a\":\"1\",\"a\":\"2\"}}");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(TestNode.json(answer).at("/ignored")).hasToString("[\"Key\",\"header\",\"headers/a\"]");
        assertThat(broker.post(ROOT, MESSAGES, "{\"value\":\"v\"}\n").body())
                .matches("\\{\"partition\":0,\"offset\":\\d+}");
    }

    @Test
    void aListIsNotTakenForAnEmptySetting() {
        HttpResponse<String> answer =
                broker.post(ROOT, "/api/topics", "{\"name\":\"a\",\"configs\":{\"cleanup.policy\":[\"compact\"]}}");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("cleanup.policy");
    }
}
