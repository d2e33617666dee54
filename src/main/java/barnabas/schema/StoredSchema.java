package barnabas.schema;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A schema with its id.
 *
 * @param imported whether an import has shown that another registry has this schema under this id (rule R23)
 */
public record StoredSchema(
        int id,
        Schema schema,
        Digests digests,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean imported) {}
