package barnabas.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.store.ObjectStore.Content;
import barnabas.store.ObjectStore.Listed;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What every store does. */
abstract class ObjectStoreContract {
    abstract ObjectStore store();

    static Content text(String text) {
        return Content.of(text.getBytes(StandardCharsets.UTF_8));
    }

    String read(String key, long position, int length) throws IOException {
        return StandardCharsets.UTF_8.decode(store().get(key, position, length)).toString();
    }

    List<String> keys(String folder) throws IOException {
        return store().list(folder).stream().map(Listed::key).toList();
    }

    @Test
    void aRangeEndsWithItsObject() throws IOException {
        store().put("a/b", text("0123456789"));

        assertThat(read("a/b", 2, 3)).isEqualTo("234");
        assertThat(read("a/b", 8, 5)).isEqualTo("89");
        assertThat(read("a/b", 20, 5)).isEmpty();
    }

    @Test
    void aLargeObjectComesBackWhole() throws IOException {
        byte[] bytes = new byte[1_000_003];
        new Random(1).nextBytes(bytes);
        store().put("large", Content.of(bytes));

        assertThat(store().get("large", 0, bytes.length)).isEqualTo(ByteBuffer.wrap(bytes));
    }

    @Test
    void aMissingObjectIsNamed() {
        assertThatThrownBy(() -> read("a/none", 0, 1))
                .isInstanceOf(MissingObjectException.class)
                .hasMessageContaining("a/none");
    }

    @Test
    void aListingHasTheKeysOfItsFolderInOrder() throws IOException {
        for (String key : List.of("t/1/b", "t/10/a", "t/1/a", "u/1/a", "t/1/c/d")) {
            store().put(key, Content.EMPTY);
        }

        assertThat(keys("t/1/")).containsExactly("t/1/a", "t/1/b", "t/1/c/d");
        assertThat(store().children("t/").folders()).containsExactly("t/1/", "t/10/");
        assertThat(store().children("t/1/").objects()).extracting(Listed::key).containsExactly("t/1/a", "t/1/b");
        assertThat(keys("v/")).isEmpty();
    }

    @Test
    void aListingHasTheSizes() throws IOException {
        store().put("a", text("four"));

        assertThat(store().list("")).extracting(Listed::sizeBytes).containsExactly(4L);
    }

    @Test
    void deletingTwiceIsNoError() throws IOException {
        store().put("a/b", text("x"));
        store().delete("a/b");
        store().delete("a/b");

        assertThat(keys("")).isEmpty();
    }

    /** Rule U1. */
    @Test
    void anObjectWhoseContentFailsIsNotStored() throws IOException {
        Content failing = new Content() {
            @Override
            public long sizeBytes() {
                return 8;
            }

            @Override
            public InputStream open() throws IOException {
                InputStream closed = InputStream.nullInputStream();
                closed.close();
                return new SequenceInputStream(text("half").open(), closed);
            }
        };

        assertThatThrownBy(() -> store().put("a/b", failing))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(StoreException.class);
        assertThat(keys("")).isEmpty();
    }
}
