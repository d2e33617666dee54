package barnabas.schema;

/** Finds the schemas that a schema refers to, within the limits of rule R17. Nothing else is fetched (rule R15). */
record References(SchemaState state) {
    /** The same schema, with a number in each reference to the latest version. Throws if a version is not visible. */
    Schema withNumbers(Schema schema, Visibility visibility) {
        return schema.withReferences(schema.references().stream()
                .map(reference -> new SchemaReference(
                        reference.name(),
                        reference.subject(),
                        target(reference, visibility).number()))
                .toList());
    }

    private Version target(SchemaReference reference, Visibility visibility) {
        return state.version(reference.target(), visibility)
                .orElseThrow(() -> SchemaError.INVALID_SCHEMA.because("The reference '" + reference.name() + "' names "
                        + reference.target().describe() + ", which does not exist."));
    }

    /** A schema of a request, with all that it refers to. */
    Analysis.Resolved resolve(Schema schema) {
        Analysis.Resolved resolved = resolveStored(schema);
        long bytes = resolved.bytes();
        if (bytes > SchemaLimits.REFERENCED_BYTES_MAX) {
            throw SchemaError.TOO_LARGE.because("With all that it refers to, the schema has " + bytes
                    + " bytes, and the limit is " + SchemaLimits.REFERENCED_BYTES_MAX + ".");
        }
        return resolved;
    }

    /** The same without reading any text, because a check can need thousands of stored schemas. */
    Analysis.Resolved resolveStored(Schema schema) {
        return Dependencies.resolve(
                schema,
                reference -> state.requireSchema(
                                target(reference, Visibility.ALL).id())
                        .schema());
    }
}
