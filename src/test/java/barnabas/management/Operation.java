package barnabas.management;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An operation of {@code openapi.json}. Tests that go through all of them also cover routes that are added later.
 *
 * @param path with its parameters, such as {@code /api/topics/{topic}}
 * @param body the example of the description; empty if the operation has no body
 */
record Operation(String method, String path, String body) {
    static List<Operation> all() {
        List<Operation> all = new ArrayList<>();
        description()
                .at("/paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    if (method.getValue().has("responses")) {
                        all.add(new Operation(
                                method.getKey().toUpperCase(Locale.ROOT),
                                path.getKey(),
                                method.getValue()
                                        .at("/requestBody/content/application~1json/example")
                                        .toString()));
                    }
                }));
        return all;
    }

    private static JsonNode description() {
        try {
            return new ObjectMapper().readTree(OpenApi.class.getResourceAsStream("openapi.json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The path for the topic, the group or the transactional id with this name. */
    String pathFor(String name) {
        return path.replace("{partition}", "0")
                .replace("{broker}", "1")
                .replace("{version}", "1")
                .replaceAll("\\{\\w+}", name);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
