package barnabas.schema;

/** A schema with its id. */
public record StoredSchema(int id, Schema schema, Digests digests) {}
