package barnabas.broker.schema;

import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The schemas that this broker's clients have read by their ids (rule R6). Consumers need nothing else, so they go on while
 * the registry has no coordinator. Thread-safe.
 */
public final class SchemaCache {
    /** A schema can be deleted permanently, through any broker. */
    private static final Duration ASK_AGAIN_AFTER = Duration.ofMinutes(1);

    /** How long a reader waits for the coordinator if an older entry could answer. */
    private static final Duration REFRESH_MAX = Duration.ofSeconds(1);

    private static final int ENTRY_OVERHEAD_BYTES = 1024;
    private static final int SUBJECTS_MAX = 8;

    /** A schema, and some of the subjects that have it: those through which readers were allowed to see it (rule R19). */
    public static final class Entry {
        private final Schema schema;
        private final UUID guid;
        private final long readNanos;
        private final Deque<String> subjects = new ArrayDeque<>();

        private Entry(Schema schema, long readNanos) {
            this.schema = schema;
            this.guid = schema.guid();
            this.readNanos = readNanos;
        }

        public Schema schema() {
            return schema;
        }

        public UUID guid() {
            return guid;
        }

        public synchronized boolean hasSubject(Predicate<String> wanted) {
            return subjects.stream().anyMatch(wanted);
        }

        public synchronized void addSubject(String subject) {
            subjects.addLast(subject);
            if (subjects.size() > SUBJECTS_MAX) {
                subjects.removeFirst();
            }
        }

        private synchronized List<String> subjects() {
            return List.copyOf(subjects);
        }

        private long bytes() {
            return ENTRY_OVERHEAD_BYTES + schema.bytes();
        }
    }

    private final RegistryApi registry;
    private final long bytesMax;
    private final LongSupplier nanos;

    /** The entry that was read longest ago comes first. */
    private final Map<Integer, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<UUID, Integer> ids = new HashMap<>();
    private long bytes;

    /** @param nanos a monotonic clock */
    public SchemaCache(RegistryApi registry, long bytesMax, LongSupplier nanos) {
        this.registry = registry;
        this.bytesMax = bytesMax;
        this.nanos = nanos;
    }

    /** Fails as {@link RegistryApi#ask} does. */
    public CompletionStage<Entry> get(int id) {
        Entry cached = cached(id);
        if (cached == null) {
            return read(id, RegistryApi.PATIENCE);
        }
        if (nanos.getAsLong() - cached.readNanos < ASK_AGAIN_AFTER.toNanos()) {
            return CompletableFuture.completedFuture(cached);
        }
        return read(id, Duration.ZERO)
                .toCompletableFuture()
                .completeOnTimeout(cached, REFRESH_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> {
                    if (failure.getCause() instanceof SchemaRefusal refusal
                            && refusal.error() == SchemaError.UNKNOWN_SCHEMA) {
                        remove(id);
                        return CompletableFuture.failedFuture(refusal);
                    }
                    return CompletableFuture.completedFuture(cached);
                });
    }

    /** The id of the schema with a GUID. Fails as {@link RegistryApi#ask} does. */
    public CompletionStage<Integer> idOf(UUID guid) {
        Integer cached = cachedId(guid);
        return cached != null
                ? CompletableFuture.completedFuture(cached)
                : registry.read(new SchemaRequest.GetSchemaByGuid(guid), SchemaResponse.FoundSchema.class)
                        .thenApply(found -> {
                            put(found.id(), new Entry(found.schema(), nanos.getAsLong()));
                            return found.id();
                        });
    }

    private synchronized @Nullable Integer cachedId(UUID guid) {
        return ids.get(guid);
    }

    private CompletionStage<Entry> read(int id, Duration patience) {
        return registry.ask(new SchemaRequest.GetSchema(id), patience, () -> {})
                .thenApply(found ->
                        put(id, new Entry(((SchemaResponse.FoundSchema) found).schema(), nanos.getAsLong())));
    }

    /** Call this after a permanent deletion, so that whoever has made it sees its effect. */
    public synchronized void clear() {
        entries.clear();
        ids.clear();
        bytes = 0;
    }

    private synchronized @Nullable Entry cached(int id) {
        return entries.get(id);
    }

    private synchronized Entry put(int id, Entry entry) {
        Entry before = entries.get(id);
        if (before != null && before.guid.equals(entry.guid)) {
            // Without a coordinator, nobody could say again which subjects have the schema.
            before.subjects().forEach(entry::addSubject);
        }
        remove(id);
        entries.put(id, entry);
        ids.put(entry.guid, id);
        bytes += entry.bytes();
        while (bytes > bytesMax) {
            remove(entries.keySet().iterator().next());
        }
        return entry;
    }

    private synchronized void remove(int id) {
        Entry removed = entries.remove(id);
        if (removed != null) {
            ids.remove(removed.guid, id);
            bytes -= removed.bytes();
        }
    }
}
