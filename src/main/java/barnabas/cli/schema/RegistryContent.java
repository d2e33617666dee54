package barnabas.cli.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a registry holds. As JSON, this is the file of {@code schema export}, so the names of the components never change.
 *
 * @param format {@link #FORMAT}
 * @param maxId the highest id that the registry has given out
 * @param config the global settings, as {@code PUT /config} takes them
 */
record RegistryContent(int format, int maxId, ObjectNode config, List<Subject> subjects) {
    static final int FORMAT = 1;

    /**
     * @param config the subject's own settings; null if it has none
     * @param mode its own mode; null if it has none
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Subject(
            String name,
            @Nullable ObjectNode config,
            @Nullable String mode,
            List<Version> versions) {}

    /** @param content the schema with its type, references, metadata and rules, as a registration takes them */
    record Version(int version, int id, boolean deleted, ObjectNode content) {
        private static final List<String> CONTENT =
                List.of("schemaType", "schema", "references", "metadata", "ruleSet");

        /** The content in a registry's response. */
        static ObjectNode contentOf(JsonNode response) {
            ObjectNode content = JsonNodeFactory.instance.objectNode();
            CONTENT.stream().filter(response::hasNonNull).forEach(field -> content.set(field, response.get(field)));
            return content;
        }
    }

    long versionCount() {
        return subjects.stream().mapToLong(subject -> subject.versions().size()).sum();
    }
}
