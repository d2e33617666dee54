package barnabas.schema;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the version of a subject that has a client's schema, if possible without parsing the schema again. */
final class Recognition {
    private static final int REMEMBERED_MAX = 10_000;

    /** With their references, so many stay within the limit of a comparison. */
    private static final int LOOKALIKES_MAX =
            SchemaLimits.COMPARED_SCHEMAS_MAX / (1 + SchemaLimits.REFERENCED_SCHEMAS_MAX);

    private final SchemaState state;

    /** Serializers send the same texts at each start. By the digest of the schema as it was sent, the oldest first. */
    private final Map<String, Digests> remembered = new LinkedHashMap<>();

    Recognition(SchemaState state) {
        this.state = state;
    }

    void remember(Schema asSent, Digests digests) {
        remembered.put(asSent.digest(), digests);
        if (remembered.size() > REMEMBERED_MAX) {
            remembered.remove(remembered.keySet().iterator().next());
        }
    }

    /** Empty if the schema has to be parsed. */
    Optional<Digests> digestsOf(Schema asSent) {
        String digest = asSent.digest();
        return Optional.ofNullable(remembered.get(digest))
                .or(() -> state.withDigest(digest).map(StoredSchema::digests));
    }

    /**
     * The newest version with the same schema (rule R11).
     *
     * @param triesNormalForm whether the same normal form is enough if there is no such version (rule R12)
     */
    Optional<Version> find(String subject, Digests digests, Visibility visibility, boolean triesNormalForm) {
        Optional<Version> same = newestWithEqual(Digests::canonical, subject, digests, visibility);
        return triesNormalForm ? same.or(() -> newestWithEqual(Digests::normal, subject, digests, visibility)) : same;
    }

    /** The versions that may have a client's schema although no digest shows it, the newest first (rule R11). */
    Stream<Version> lookalikes(String subject, Schema sent, Visibility visibility) {
        return state.newestFirst(subject, visibility)
                .filter(version -> {
                    Schema stored = state.requireSchema(version.id()).schema();
                    boolean mayBeWrittenOut = sent.type() == SchemaType.AVRO
                            && sent.references().isEmpty()
                            && !stored.references().isEmpty();
                    return stored.type() == sent.type()
                            && (mayBeWrittenOut
                                    || stored.text().equals(sent.text())
                                    || (namesVersion(stored) && !namesVersion(sent)));
                })
                .limit(LOOKALIKES_MAX);
    }

    private static boolean namesVersion(Schema schema) {
        return schema.metadata() != null && schema.metadata().contains(Schema.VERSION_PROPERTY);
    }

    private Optional<Version> newestWithEqual(
            Function<Digests, String> form, String subject, Digests digests, Visibility visibility) {
        String wanted = form.apply(digests);
        return state.newestFirst(subject, visibility)
                .filter(version ->
                        form.apply(state.requireSchema(version.id()).digests()).equals(wanted))
                .findFirst();
    }
}
