package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether all brokers see the same store (rule U24). With a directory on each broker, followers would delete
 * what only the leader's disk has. Each method blocks. Thread-safe.
 */
final class StorePresence {
    private final ObjectStore store;
    private final TieredStorage.Broker broker;

    StorePresence(ObjectStore store, TieredStorage.Broker broker) {
        this.store = store;
        this.broker = broker;
    }

    /** Writes this broker's mark, unless the store has it. */
    void mark() throws IOException {
        String own = keys().broker(broker.id());
        if (!marks().contains(own)) {
            store.put(own, ObjectStore.Content.EMPTY);
        }
    }

    /**
     * Whether these brokers, and all that are online, have left their marks in this store. Reports those that have not.
     */
    boolean isSharedBy(Set<BrokerId> replicas) throws StoreException {
        Set<String> marks = marks();
        List<BrokerId> missing = Stream.concat(replicas.stream(), broker.online().get().stream())
                .distinct()
                .filter(other -> !other.equals(broker.id()) && !marks.contains(keys().broker(other)))
                .sorted(Comparator.comparingInt(BrokerId::value))
                .toList();
        if (!missing.isEmpty()) {
            String cause = "the store " + store + " has no mark of the brokers " + missing
                    + ", so no local segment is deleted: give all brokers the same tiering.store";
            broker.events()
                    .emit(Event.of(EventKind.STORE_NOT_SHARED, broker.clock().millis(), cause));
        }
        return missing.isEmpty();
    }

    private Set<String> marks() throws StoreException {
        return store.list(keys().brokers()).stream()
                .map(ObjectStore.Listed::key)
                .collect(Collectors.toSet());
    }

    private StoreKeys keys() {
        return new StoreKeys(broker.clusterId().get());
    }
}
