package barnabas.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Objects that never change, by keys with slashes. Each method blocks, and is thread-safe. Its {@code toString} says
 * where the store is.
 */
public interface ObjectStore {
    /** An object in a listing. */
    record Listed(String key, long sizeBytes, long storedMs) {}

    /**
     * What is directly in a folder, in the order of the keys.
     *
     * @param folders their keys end with a slash. A store may show a folder that has no objects any more
     */
    record Children(List<Listed> objects, List<String> folders) {}

    /** The bytes of an object. They are not in memory, and can be read more than once. */
    interface Content {
        Content EMPTY = of(new byte[0]);

        long sizeBytes();

        InputStream open() throws IOException;

        static Content of(byte[] bytes) {
            return new Content() {
                @Override
                public long sizeBytes() {
                    return bytes.length;
                }

                @Override
                public InputStream open() {
                    return new ByteArrayInputStream(bytes);
                }
            };
        }
    }

    /**
     * Stores all of an object or nothing, and returns when it is durable.
     *
     * @throws StoreException if the store fails. Other exceptions are those of the content
     */
    void put(String key, Content content) throws IOException;

    /**
     * Reads a range of an object. The result is shorter if the object ends earlier.
     *
     * @throws MissingObjectException if the store works and has no such object
     */
    ByteBuffer get(String key, long position, int length) throws IOException;

    /**
     * The objects in a folder and below it, in the order of their keys. A store that is not there is an error, and not
     * an empty list.
     *
     * @param folder empty, or ending with a slash
     */
    List<Listed> list(String folder) throws StoreException;

    /** The same without what is further down, which can be millions of objects. */
    Children children(String folder) throws StoreException;

    /** Does nothing if there is no such object. */
    void delete(String key) throws StoreException;

    /** Closes the connections. Later requests may fail. */
    default void close() {}
}
