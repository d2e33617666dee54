package barnabas.log;

import barnabas.log.PageCacheDisk.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A folder of a {@link PageCacheDisk}: its names in the page cache, and those on disk. */
final class PageCacheFolder implements Node {
    /** A creation, a deletion or a rename. It reaches the disk as a whole. A name that it does not have is null. */
    private record Change(String removed, String added, Node node) {
        void applyTo(Map<String, Node> names) {
            if (removed != null) {
                names.remove(removed, node);
            }
            if (added != null) {
                names.put(added, node);
            }
        }
    }

    private final Map<String, Node> cached = new TreeMap<>();
    private final Map<String, Node> stored = new TreeMap<>();
    private final List<Change> unflushed = new ArrayList<>();

    Node get(String name) {
        return cached.get(name);
    }

    Map<String, Node> entries() {
        return cached;
    }

    void change(String removed, String added, Node node) {
        Change change = new Change(removed, added, node);
        change.applyTo(cached);
        unflushed.add(change);
    }

    /** The entry with this name, if no power cut can take it. Otherwise null. */
    Node certain(String name) {
        for (Change change : unflushed) {
            if (name.equals(change.removed()) || name.equals(change.added())) {
                return null;
            }
        }
        return stored.get(name);
    }

    /** The names that a power cut may leave. */
    Set<String> possible() {
        Set<String> names = new TreeSet<>(stored.keySet());
        for (Change change : unflushed) {
            if (change.added() != null) {
                names.add(change.added());
            }
        }
        return names;
    }

    @Override
    public void flush() {
        unflushed.forEach(change -> change.applyTo(stored));
        unflushed.clear();
    }

    @Override
    public void powerCut(PageCacheDisk.Luck luck) {
        double share = luck.share();
        boolean orderedLost = false;
        for (Change change : unflushed) {
            boolean ordered = luck.inOrder().test(change.added() != null ? change.added() : change.removed());
            if (luck.random().nextDouble() < share && !(ordered && orderedLost)) {
                change.applyTo(stored);
            } else {
                orderedLost |= ordered;
            }
        }
        unflushed.clear();
        cached.clear();
        cached.putAll(stored);
        stored.values().forEach(node -> node.powerCut(luck));
    }
}
