package barnabas.schema;

import java.util.UUID;

/** How a record names its schema: by its id, or by its GUID (rule R13). */
public sealed interface SchemaId {
    record Numeric(int id) implements SchemaId {
        @Override
        public String toString() {
            return Integer.toString(id);
        }
    }

    record Guid(UUID guid) implements SchemaId {
        @Override
        public String toString() {
            return guid.toString();
        }
    }
}
