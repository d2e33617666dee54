package barnabas.store;

import java.nio.ByteBuffer;
import java.util.List;

/** The store of a broker without {@code tiering.store}. It matters only if other brokers have tiered a topic. */
public final class NoStore implements ObjectStore {
    @Override
    public void put(String key, Content content) throws StoreException {
        throw failure();
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws StoreException {
        throw failure();
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        throw failure();
    }

    @Override
    public Children children(String folder) throws StoreException {
        throw failure();
    }

    @Override
    public void delete(String key) throws StoreException {
        throw failure();
    }

    private static StoreException failure() {
        return new StoreException(
                "this broker leads a tiered topic, and has no tiering.store: set that of the others", null);
    }
}
