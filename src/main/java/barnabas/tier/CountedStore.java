package barnabas.tier;

import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A store whose requests count for one topic. */
record CountedStore(ObjectStore store, StoreTraffic traffic) implements ObjectStore {
    @Override
    public void put(String key, Content content) throws IOException {
        try {
            store.put(key, content);
            traffic.copiedBytes().add(content.sizeBytes());
        } catch (IOException failed) {
            traffic.copyErrors().increment();
            throw failed;
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        try {
            ByteBuffer bytes = store.get(key, position, length);
            traffic.fetchedBytes().add(bytes.remaining());
            return bytes;
        } catch (IOException failed) {
            traffic.fetchErrors().increment();
            throw failed;
        }
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        return store.list(folder);
    }

    @Override
    public Children children(String folder) throws StoreException {
        return store.children(folder);
    }

    @Override
    public void delete(String key) throws StoreException {
        try {
            store.delete(key);
        } catch (StoreException failed) {
            traffic.deleteErrors().increment();
            throw failed;
        }
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
