package barnabas.tier;

import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** A store that notes what it is asked, whose deletions can arrive late, and which can refuse to change some objects. */
final class ObservedStore implements ObjectStore {
    final List<String> listedFolders = new CopyOnWriteArrayList<>();
    final AtomicLong readBytes = new AtomicLong();

    final List<String> attemptedKeys = new CopyOnWriteArrayList<>();
    volatile Predicate<String> refusedKeys = any -> false;
    private final ObjectStore store;
    private final List<String> delayedDeletions = new CopyOnWriteArrayList<>();
    private volatile boolean delaysDeletions;

    ObservedStore(ObjectStore store) {
        this.store = store;
    }

    void delayDeletions() {
        delaysDeletions = true;
    }

    /** Returns their keys. */
    List<String> carryOutDeletions() throws StoreException {
        delaysDeletions = false;
        for (String key : delayedDeletions) {
            store.delete(key);
        }
        return delayedDeletions;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        attempt(key);
        store.put(key, content);
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        readBytes.addAndGet(length);
        return store.get(key, position, length);
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        listedFolders.add(folder);
        return store.list(folder);
    }

    @Override
    public Children children(String folder) throws StoreException {
        listedFolders.add(folder);
        return store.children(folder);
    }

    @Override
    public void delete(String key) throws StoreException {
        attempt(key);
        if (delaysDeletions) {
            delayedDeletions.add(key);
        } else {
            store.delete(key);
        }
    }

    private void attempt(String key) throws StoreException {
        attemptedKeys.add(key);
        if (refusedKeys.test(key)) {
            throw new StoreException("the test refuses " + key, null);
        }
    }
}
