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
import java.util.concurrent.locks.LockSupport;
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

    @Test
    void aLongUploadThatMakesProgressIsNoOutage() throws IOException {
        Duration hangsAfter = Duration.ofSeconds(1);
        long endNanos =
                System.nanoTime() + hangsAfter.multipliedBy(3).dividedBy(2).toNanos();
        InputStream slow = new InputStream() {
            @Override
            public int read() {
                LockSupport.parkNanos(1_000_000);
                return System.nanoTime() - endNanos < 0 ? 0 : -1;
            }

            @Override
            public int read(byte[] into, int at, int length) {
                return read() < 0 ? -1 : 0;
            }
        };
        watched(folder, hangsAfter).put("a", new ObjectStore.Content() {
            @Override
            public long sizeBytes() {
                return 0;
            }

            @Override
            public InputStream open() {
                return slow;
            }
        });

        assertThat(events).isEmpty();
    }
}
