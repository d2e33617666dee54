package barnabas.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory as a store, and the ordinary mistakes with it (rule U24). */
class DirectoryStoreTest extends ObjectStoreContract {
    @TempDir
    Path root;

    @Override
    ObjectStore store() {
        return new DirectoryStore(root);
    }

    @Test
    void aDirectoryThatIsNotMountedIsNeitherCreatedNorEmpty() {
        ObjectStore store = new DirectoryStore(root.resolve("unmounted"));
        String cause = root.resolve("unmounted") + " does not exist";

        assertThatThrownBy(() -> store.put("a/b", text("x"))).hasMessageContaining(cause);
        assertThatThrownBy(() -> store.list("a/")).hasMessageContaining(cause);
        assertThatThrownBy(() -> store.get("a/b", 0, 1))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(cause);
        assertThatThrownBy(() -> store.delete("a/b")).hasMessageContaining(cause);
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void theDirectoryMayBeALink() throws IOException {
        Path link = Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("real")));
        ObjectStore store = new DirectoryStore(link);
        store.put("a/b", text("x"));

        assertThat(store.list("")).extracting(ObjectStore.Listed::key).containsExactly("a/b");
        assertThat(root.resolve("real/a/b")).hasContent("x");
    }

    @Test
    void aLinkToNothingIsNamed() throws IOException {
        Path link = Files.createSymbolicLink(root.resolve("link"), root.resolve("none"));

        assertThatThrownBy(() -> new DirectoryStore(link).put("a", text("x")))
                .hasMessageContaining("is a link to nothing");
    }

    @Test
    void aFileIsNoStore() throws IOException {
        Path file = Files.createFile(root.resolve("file"));

        assertThatThrownBy(() -> new DirectoryStore(file).list("")).hasMessageContaining("is not a directory");
    }

    @Test
    void aReadOnlyDirectoryNamesTheUserAndCanBeRead() throws IOException {
        store().put("a", text("x"));
        assertThat(root.toFile().setWritable(false)).isTrue();
        assumeFalse(Files.isWritable(root), "permissions do not bind the user root");

        assertThatThrownBy(() -> store().put("b", text("y")))
                .hasMessageContainingAll("cannot be written", System.getProperty("user.name"), "no permission");
        assertThat(read("a", 0, 1)).isEqualTo("x");
        assertThat(root.resolve(".incoming")).isEmptyDirectory();
    }

    @Test
    void theFileOfABrokerThatDiedIsRemovedAfterADay() throws IOException {
        Path incoming = Files.createDirectory(root.resolve(".incoming"));
        Path recent = Files.createFile(incoming.resolve("recent"));
        Path old = Files.createFile(incoming.resolve("old"));
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofHours(25))));

        store().put("a", text("x"));

        assertThat(recent).exists();
        assertThat(old).doesNotExist();
        assertThat(keys("")).containsExactly("a");
    }
}
