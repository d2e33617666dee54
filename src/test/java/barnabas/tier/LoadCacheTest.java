package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.StoreException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Rule U13, with room for two parts. Loads and pauses end when the test says so. */
class LoadCacheTest implements LoadCache.Loads {
    private static final int PART_BYTES = 100_000;
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(1, 2));
    private static final RemoteSegment SEGMENT =
            new RemoteSegment(Position.START, new Position(1, 9), 0, 1, 1, 0, 1, 0);

    private final Queue<Runnable> loads = new ArrayDeque<>();
    private final Queue<Runnable> pauses = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<Integer> woken = new ArrayList<>();
    private long nowNanos;
    private final LoadCache<String> cache = new LoadCache<>(5 * PART_BYTES / 2, this, () -> nowNanos);

    @Override
    public <T> CompletionStage<T> call(Callable<T> load) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loads.add(() -> {
            try {
                result.complete(load.call());
            } catch (Exception failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    @Override
    public void afterPause(Runnable next) {
        pauses.add(next);
    }

    @Override
    public void after(Duration delay, Runnable next) {
        timers.add(next);
    }

    private static LoadCache.Key key(int part) {
        return new LoadCache.Key(ORDERS, SEGMENT, part);
    }

    private String get(int part) {
        return get(part, PART_BYTES, () -> "part " + part);
    }

    private String get(int part, int bytes, Callable<String> load) {
        try {
            return cache.get(key(part), bytes, load, () -> woken.add(part));
        } catch (NotLoadedException later) {
            return "later";
        } catch (RemoteDamageException damage) {
            return damage.getMessage();
        }
    }

    private void askAndLoad(int... parts) {
        Arrays.stream(parts).forEach(this::get);
        while (!loads.isEmpty()) {
            loads.remove().run();
        }
    }

    private void pass(int seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void readersOfOnePartShareItsLoadAndAreWoken() {
        assertThat(List.of(get(1), get(1))).containsOnly("later");
        assertThat(loads).hasSize(1);
        askAndLoad();

        assertThat(woken).containsExactly(1);
        assertThat(get(1)).isEqualTo("part 1");
    }

    @Test
    void aPartGivesWayOnlyWhenItsReaderIsDoneAndLoadsWaitInOrder() {
        askAndLoad(1, 2, 3, 4);
        assertThat(woken).containsExactly(1, 2);

        cache.release(key(2));
        askAndLoad();

        assertThat(List.of(get(1), get(2), get(3), get(4))).containsExactly("part 1", "later", "part 3", "later");
    }

    @Test
    void aSlowReaderKeepsItsPartForOneTurnWhileAnotherOneWaits() {
        askAndLoad(1, 2);
        assertThat(waitsFor(cache, key(3), PART_BYTES)).isEqualTo(ReaderWait.Cause.CACHE);
        get(3);

        pass(1);
        get(1);
        timers.remove().run();
        askAndLoad();

        assertThat(woken).containsExactly(1, 2, 3);
        assertThat(List.of(get(1), get(3))).containsExactly("part 1", "loaded");
    }

    private static ReaderWait.Cause waitsFor(LoadCache<String> cache, LoadCache.Key key, int bytes) {
        return catchThrowableOfType(NotLoadedException.class, () -> cache.get(key, bytes, () -> "loaded", () -> {}))
                .waitsFor();
    }

    @Test
    void loadsWaitForTheLinkAndTopicsTakeTurns() throws Exception {
        int block = 4 << 20;
        LoadCache<String> large = new LoadCache<>(100L * block, this, () -> nowNanos);
        LoadCache.Key ofOtherTopic = new LoadCache.Key(new PartitionId("bills", 0, new Uuid(3, 4)), SEGMENT, 0);
        IntStream.range(0, 32).forEach(part -> waitsFor(large, key(part), block));

        assertThat(waitsFor(large, key(1), block)).isEqualTo(ReaderWait.Cause.STORE);
        assertThat(waitsFor(large, ofOtherTopic, block)).isEqualTo(ReaderWait.Cause.LINK);
        assertThat(loads).hasSize(2);

        IntStream.range(0, 4).forEach(load -> loads.remove().run());
        assertThat(large.get(ofOtherTopic, block, () -> "again", () -> {})).isEqualTo("loaded");
    }

    @Test
    void aLoadThatNobodyWantsAnyMoreIsNotBegun() {
        askAndLoad(1, 2, 3);
        pass(30);
        askAndLoad(4);
        assertThat(woken).containsExactly(1, 2, 4);
    }

    @Test
    void aPartThatIsLargerThanTheCacheIsLoadedAlone() {
        get(1, 10 * PART_BYTES, () -> "large");
        askAndLoad(2);

        assertThat(List.of(get(1), get(2))).containsExactly("large", "later");
    }

    @Test
    void aFailedLoadIsRepeatedOnlyAfterAPause() {
        get(1, PART_BYTES, () -> {
            throw new StoreException("down", null);
        });
        askAndLoad();
        askAndLoad(1);
        assertThat(woken).isEmpty();

        pauses.remove().run();
        askAndLoad(1);

        assertThat(get(1)).isEqualTo("part 1");
    }

    @Test
    void damageIsRememberedForAWhileHoweverOftenReadersAsk() {
        get(1, PART_BYTES, () -> {
            throw new RemoteDamageException("damaged");
        });
        askAndLoad();
        pass(9);
        assertThat(get(1)).isEqualTo("damaged");

        pass(1);
        askAndLoad(1);

        assertThat(get(1)).isEqualTo("part 1");
    }

    @Test
    void readingAheadTakesHalfOfTheRoomAtMostAndGetsItBackFromAReaderThatHasLeft() {
        cache.loadAhead(key(1), PART_BYTES, () -> "ahead 1");
        cache.loadAhead(key(2), PART_BYTES, () -> "too far ahead");
        askAndLoad();
        assertThat(get(1)).isEqualTo("ahead 1");

        pass(10);
        cache.loadAhead(key(2), PART_BYTES, () -> "ahead 2");
        askAndLoad();

        assertThat(get(2)).isEqualTo("ahead 2");
    }

    @Test
    void aPartThatWasLoadedAheadGivesWayToOneThatAReaderWaitsFor() {
        cache.loadAhead(key(3), PART_BYTES, () -> "ahead");

        askAndLoad(1, 2);

        assertThat(List.of(get(1), get(2))).containsExactly("part 1", "part 2");
    }

    @Test
    void aLoadedPartDoesNotKeepItsReaderInMemory() {
        WeakReference<Object> reader = askAsNewReader();
        askAndLoad();

        await().until(() -> {
            System.gc();
            return reader.refersTo(null);
        });
        assertThat(get(1)).isEqualTo("of the first reader");
    }

    private WeakReference<Object> askAsNewReader() {
        StringBuilder reader = new StringBuilder("of the first reader");
        assertThatThrownBy(() -> cache.get(key(1), PART_BYTES, reader::toString, reader::trimToSize))
                .isInstanceOf(NotLoadedException.class);
        return new WeakReference<>(reader);
    }
}
