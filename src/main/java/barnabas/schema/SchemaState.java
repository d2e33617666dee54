package barnabas.schema;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The committed content of the registry, with its indexes. Records can come in any order, and none is checked (rule R3). */
final class SchemaState {
    /** What the objects and indexes of an entry take besides its texts. */
    private static final int SCHEMA_OVERHEAD_BYTES = 768;

    private static final int ENTRY_OVERHEAD_BYTES = 256;

    private final Map<Integer, StoredSchema> schemas = new HashMap<>();
    private final NavigableMap<String, NavigableMap<Integer, Version>> subjects = new TreeMap<>();
    private final Map<String, SubjectSettings> settings = new TreeMap<>();

    // After an import, one schema can have several ids (rule R20).
    private final Index<String, Integer> idsByDigest = new Index<>();
    private final Index<UUID, Integer> idsByGuid = new Index<>();
    private final Index<VersionKey, Integer> idsByReference = new Index<>();
    private final Index<Integer, VersionKey> versionsById = new Index<>();

    private int highestId;
    private int versionCount;
    private long bytes;

    void apply(SchemaRecord record) {
        if (record instanceof SchemaRecord.OfSchema change) {
            applySchema(change);
        } else if (record instanceof SchemaRecord.OfVersion change) {
            applyVersion(change);
        } else if (record instanceof SchemaRecord.OfSettings change) {
            applySettings(change);
        } else if (record instanceof SchemaRecord.HighestId highest) {
            highestId = Math.max(highestId, highest.id());
        }
    }

    private void applySchema(SchemaRecord.OfSchema change) {
        int id = change.id();
        StoredSchema before = schemas.remove(id);
        if (before != null) {
            idsByDigest.remove(before.digests().canonical(), id);
            idsByGuid.remove(before.schema().guid(), id);
            before.schema().references().forEach(reference -> idsByReference.remove(reference.target(), id));
            bytes -= bytesOf(before.schema());
        }
        StoredSchema after = change.stored();
        if (after != null) {
            schemas.put(id, after);
            idsByDigest.add(after.digests().canonical(), id);
            idsByGuid.add(after.schema().guid(), id);
            after.schema().references().forEach(reference -> idsByReference.add(reference.target(), id));
            bytes += bytesOf(after.schema());
        }
    }

    private void applyVersion(SchemaRecord.OfVersion change) {
        VersionKey key = change.key();
        NavigableMap<Integer, Version> versions = subjects.computeIfAbsent(key.subject(), first -> new TreeMap<>());
        Version before = versions.remove(key.number());
        if (before != null) {
            versionsById.remove(before.id(), key);
            versionCount--;
            bytes -= bytesOfEntry(key.subject());
        }
        Version after = change.version();
        if (after != null) {
            versions.put(key.number(), after);
            versionsById.add(after.id(), after.key());
            versionCount++;
            bytes += bytesOfEntry(key.subject());
        }
        if (versions.isEmpty()) {
            subjects.remove(key.subject());
        }
    }

    private void applySettings(SchemaRecord.OfSettings change) {
        if (settings.remove(change.subject()) != null) {
            bytes -= bytesOfEntry(change.subject());
        }
        if (change.settings() != null) {
            settings.put(change.subject(), change.settings());
            bytes += bytesOfEntry(change.subject());
        }
    }

    static long bytesOf(Schema schema) {
        return SCHEMA_OVERHEAD_BYTES + schema.bytes();
    }

    /** What a version takes, or the settings of a subject. */
    static long bytesOfEntry(String subject) {
        return ENTRY_OVERHEAD_BYTES + (long) Utils.utf8Length(subject);
    }

    long bytes() {
        return bytes;
    }

    int versionCount() {
        return versionCount;
    }

    int highestId() {
        return highestId;
    }

    List<Integer> earlierIds() {
        return schemas.values().stream()
                .filter(stored -> !stored.imported() && stored.id() < SchemaIds.FIRST_OF_BLOCKS)
                .map(StoredSchema::id)
                .toList();
    }

    // schemas

    @Nullable StoredSchema schema(int id) {
        return schemas.get(id);
    }

    /** Throws if there is no such schema. */
    StoredSchema requireSchema(int id) {
        StoredSchema stored = schemas.get(id);
        if (stored == null) {
            throw SchemaError.UNKNOWN_SCHEMA.because("There is no schema with the id " + id + ".");
        }
        return stored;
    }

    /** Of several schemas with this canonical digest, the one with the lowest id. */
    Optional<StoredSchema> withDigest(String canonical) {
        return idsByDigest.get(canonical).stream().findFirst().map(schemas::get);
    }

    Optional<StoredSchema> withGuid(UUID guid) {
        return idsByGuid.get(guid).stream().findFirst().map(schemas::get);
    }

    // versions

    /** The subjects from this name on, in their order. */
    Set<String> subjectsFrom(String first) {
        return subjects.tailMap(first, true).keySet();
    }

    /** The versions of a subject by their numbers, also the soft-deleted ones. */
    NavigableMap<Integer, Version> versions(String subject) {
        return subjects.getOrDefault(subject, Collections.emptyNavigableMap());
    }

    Stream<Version> newestFirst(String subject, Visibility visibility) {
        return versions(subject).descendingMap().values().stream().filter(visibility::shows);
    }

    Optional<Version> version(VersionKey key, Visibility visibility) {
        return key.number() == VersionKey.LATEST
                ? newestFirst(key.subject(), visibility).findFirst()
                : Optional.ofNullable(versions(key.subject()).get(key.number())).filter(visibility::shows);
    }

    /** Throws if the subject or the version is not visible. */
    Version requireVersion(VersionKey key, Visibility visibility) {
        requireSubject(key.subject(), visibility);
        return version(key, visibility)
                .orElseThrow(() -> SchemaError.UNKNOWN_VERSION.because("There is no " + key.describe() + "."));
    }

    /** Throws if the subject has no visible version. */
    void requireSubject(String subject, Visibility visibility) {
        if (newestFirst(subject, visibility).findAny().isEmpty()) {
            throw SchemaError.UNKNOWN_SUBJECT.because("There is no subject '" + subject + "'.");
        }
    }

    /** The versions that have a schema, in their order. */
    Stream<Version> versionsOf(int id) {
        return versionsById.get(id).stream().flatMap(key -> version(key, Visibility.ALL).stream());
    }

    Stream<Version> versionsWithSchemaLike(int id) {
        return idsByDigest.get(requireSchema(id).digests().canonical()).stream().flatMap(this::versionsOf);
    }

    /** The versions whose schemas refer to this one. */
    Stream<Version> referrers(VersionKey key) {
        return idsByReference.get(key).stream().flatMap(this::versionsOf);
    }

    /** In their order. */
    Set<String> configuredSubjects() {
        return settings.keySet();
    }

    EffectiveSettings settings(String subject) {
        return new EffectiveSettings(
                settings.getOrDefault(subject, SubjectSettings.NONE),
                settings.getOrDefault(SubjectSettings.GLOBAL, SubjectSettings.NONE));
    }

    /** A sorted set of values for each key. */
    private static final class Index<K, V extends Comparable<V>> {
        private final Map<K, SortedSet<V>> sets = new HashMap<>();

        void add(K key, V value) {
            sets.computeIfAbsent(key, first -> new TreeSet<>()).add(value);
        }

        void remove(K key, V value) {
            SortedSet<V> values = sets.get(key);
            if (values != null && values.remove(value) && values.isEmpty()) {
                sets.remove(key);
            }
        }

        SortedSet<V> get(K key) {
            return sets.getOrDefault(key, Collections.emptySortedSet());
        }
    }
}
