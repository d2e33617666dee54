package barnabas.broker.mirror;

import barnabas.broker.ClusterView;
import barnabas.broker.schema.RegistryApi;
import barnabas.metadata.MetadataImage;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the ids that this cluster's registry had given out before its first mirror (rule R23). Copied records with such an id would
 * be decoded with the wrong schema. Thread-safe.
 */
public final class EarlierSchemaIds {
    private static final Duration ASK_EVERY = Duration.ofSeconds(5);

    private final ClusterView cluster;
    private final RegistryApi registry;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile Optional<Set<Integer>> known = Optional.empty();
    private volatile long askedNanos = System.nanoTime() - ASK_EVERY.toNanos();

    public EarlierSchemaIds(ClusterView cluster, RegistryApi registry) {
        this.cluster = cluster;
        this.registry = registry;
    }

    /** False only if it is known that there are none. */
    public boolean mayExist() {
        MetadataImage image = cluster.image();
        return image.topic(InternalTopicNames.SCHEMAS) != null
                && (image.featureLevel() < FeatureLevel.IMPORTED_SCHEMAS
                        || !current().equals(Optional.of(Set.<Integer>of())));
    }

    /** Empty until the registry has answered. Never blocks. */
    public Optional<Set<Integer>> current() {
        MetadataImage image = cluster.image();
        if (image.topic(InternalTopicNames.SCHEMAS) == null || image.featureLevel() < FeatureLevel.IMPORTED_SCHEMAS) {
            return Optional.of(Set.of());
        }
        if (System.nanoTime() - askedNanos >= ASK_EVERY.toNanos() && isAsking.compareAndSet(false, true)) {
            registry.read(new SchemaRequest.GetEarlierIds(), SchemaResponse.EarlierIds.class)
                    .whenComplete((answer, failure) -> {
                        if (answer != null) {
                            known = Optional.of(Set.copyOf(answer.ids()));
                        }
                        askedNanos = System.nanoTime();
                        isAsking.set(false);
                    });
        }
        return known;
    }
}
