package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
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

    /** Writes this broker's mark, and tries each other kind of request, so that a missing permission shows at once. */
    void probe() throws IOException {
        String own = keys().broker(broker.id());
        listBrokerMarks(); // BEFORE the write, with which some servers would create a bucket whose name is misspelt
        store.put(own, ObjectStore.Content.EMPTY);
        store.get(own, 0, 1);
        store.delete(own + ".probe");
    }

    /** Writes this broker's mark if the store has lost it. Returns the brokers that are online, and have none. */
    List<BrokerId> refresh() throws IOException {
        Set<String> marks = listBrokerMarks();
        String own = keys().broker(broker.id());
        if (!marks.contains(own)) {
            store.put(own, ObjectStore.Content.EMPTY);
        }
        return unmarked(marks, Set.of());
    }

    private List<BrokerId> unmarked(Set<String> marks, Set<BrokerId> replicas) {
        return Stream.concat(replicas.stream(), broker.online().get().stream())
                .distinct()
                .filter(other -> !other.equals(broker.id()) && !marks.contains(keys().broker(other)))
                .sorted()
                .toList();
    }

    /**
     * Whether these brokers, and all that are online, have left their marks in this store. Reports those that have not.
     */
    boolean isSharedBy(Set<BrokerId> replicas) throws StoreException {
        List<BrokerId> missing = unmarked(listBrokerMarks(), replicas);
        if (!missing.isEmpty()) {
            String cause = "the store " + store + " has no mark of the brokers " + missing
                    + ", so no local segment is deleted: give all brokers the same tiering.store";
            broker.events()
                    .emit(Event.of(EventKind.STORE_NOT_SHARED, broker.clock().millis(), cause));
        }
        return missing.isEmpty();
    }

    private Set<String> listBrokerMarks() throws StoreException {
        return store.list(keys().brokers()).stream()
                .map(ObjectStore.Listed::key)
                .collect(Collectors.toSet());
    }

    private StoreKeys keys() {
        return new StoreKeys(broker.clusterId().get());
    }
}
