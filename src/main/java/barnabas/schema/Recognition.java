package barnabas.schema;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Finds the version of a subject that has a client's schema, if possible without parsing the schema again. */
final class Recognition {
    private static final int REMEMBERED_MAX = 10_000;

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

    private Optional<Version> newestWithEqual(
            Function<Digests, String> form, String subject, Digests digests, Visibility visibility) {
        String wanted = form.apply(digests);
        return state.newestFirst(subject, visibility)
                .filter(version ->
                        form.apply(state.requireSchema(version.id()).digests()).equals(wanted))
                .findFirst();
    }
}
