package barnabas.schema;

/** The language in which a schema is written. */
public enum SchemaType {
    AVRO,
    /** JSON Schema. */
    JSON,
    PROTOBUF
}
