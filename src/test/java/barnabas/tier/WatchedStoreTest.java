package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.store.DirectoryStore;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule U23. */
class WatchedStoreTest {
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();

    @TempDir
    Path folder;

    private ObjectStore watched(Path root, Duration hangsAfter) {
        return new WatchedStore(new DirectoryStore(root), events::add, InstantSource.system(), hangsAfter);
    }

    @Test
    void anOutageIsReportedOnceAndSoIsItsEnd() throws IOException {
        ObjectStore store = watched(folder.resolve("late"), Duration.ofMinutes(1));
        assertThatThrownBy(() -> store.list("")).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> store.children("")).isInstanceOf(StoreException.class);
        Files.createDirectory(folder.resolve("late"));
        store.list("");

        assertThat(events)
                .extracting(Event::kind)
                .containsExactly(EventKind.STORE_UNAVAILABLE, EventKind.STORE_AVAILABLE);
    }

    @Test
    void aRequestThatHangsIsReportedWhileItHangs() throws IOException {
        watched(folder, Duration.ofMillis(10)).put("a", new ObjectStore.Content() {
            @Override
            public long sizeBytes() {
                return 0;
            }

            @Override
            public InputStream open() {
                await("it is reported").until(() -> !events.isEmpty());
                return InputStream.nullInputStream();
            }
        });

        assertThat(events)
                .extracting(Event::kind)
                .containsExactly(EventKind.STORE_UNAVAILABLE, EventKind.STORE_AVAILABLE);
        assertThat(events.element().cause()).contains("has not answered");
    }
}
