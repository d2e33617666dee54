package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.log.WallClock;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.store.DirectoryStore;
import barnabas.store.ObjectStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules U19 and U24. */
class StoreUpkeepTest implements WallClock {
    private static final Duration DAY = Duration.ofDays(1);
    private static final StoreKeys KEYS = new StoreKeys("cluster");
    private static final StoreKeys.TopicFolder OLD = new StoreKeys.TopicFolder(KEYS, "orders", new Uuid(1, 1));
    private static final StoreKeys.TopicFolder NEW = new StoreKeys.TopicFolder(KEYS, "orders", new Uuid(2, 2));

    @TempDir
    Path root;

    private ObjectStore store;
    private Duration ahead = Duration.ZERO;
    private boolean clockIsTrusted = true;
    private boolean isController = true;
    private boolean hasEnded;

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead);
    }

    @Override
    public OptionalLong trustedMillis() {
        return clockIsTrusted ? OptionalLong.of(millis()) : OptionalLong.empty();
    }

    @BeforeEach
    void uploadTwoTopicsOfOneName() throws IOException {
        ObjectStore directory = new DirectoryStore(root);
        store = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (proxy, method, arguments) -> callUnlessEnded(directory, method, arguments));
        upload(OLD);
        upload(NEW);
    }

    /** A tick works in the background, and would write into the folder while JUnit deletes it. */
    @AfterEach
    synchronized void refuseFurtherCalls() {
        hasEnded = true;
    }

    private synchronized Object callUnlessEnded(ObjectStore target, Method method, Object[] arguments)
            throws Throwable {
        if (hasEnded) {
            throw new IllegalStateException("the test has ended");
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }

    private void upload(StoreKeys.TopicFolder topic) throws IOException {
        store.put(topic.key() + "0/start-0-1", ObjectStore.Content.EMPTY);
    }

    private boolean isStored(StoreKeys.TopicFolder topic) {
        return Files.exists(root.resolve(topic.key()));
    }

    private TopicSweep.Result sweep(TopicSweep.TopicState ofOld) throws IOException {
        return new TopicSweep(store, this, DAY)
                .run(KEYS, id -> id.equals(OLD.id()) ? ofOld : TopicSweep.TopicState.EXISTS);
    }

    private StoreUpkeep upkeep(int broker) {
        var parts = new TieredStorage.Broker(
                new BrokerId(broker),
                KEYS::clusterId,
                () -> List.of(new BrokerId(1), new BrokerId(2)),
                topic -> new CompletableFuture<>(),
                () -> FeatureLevel.NEWEST,
                event -> {},
                this);
        return new StoreUpkeep(
                SmallBlocks.storage(store, parts),
                new StoreUpkeep.Cluster(() -> isController, NEW.id()::equals),
                DAY,
                Duration.ZERO);
    }

    private static void tickUntil(StoreUpkeep upkeep, Callable<Boolean> condition) {
        await().until(() -> {
            upkeep.tick();
            return condition.call();
        });
    }

    @Test
    void aDeletedTopicStaysForItsTimeAndThenGoesAlsoIfNoBrokerRemembersIt() throws IOException {
        sweep(TopicSweep.TopicState.DELETED);
        ahead = DAY.minusMinutes(10);
        assertThat(sweep(TopicSweep.TopicState.UNKNOWN).nextAfter()).isLessThanOrEqualTo(Duration.ofMinutes(10));
        assertThat(isStored(OLD)).isTrue();

        ahead = DAY;
        sweep(TopicSweep.TopicState.UNKNOWN);

        assertThat(isStored(OLD)).isFalse();
        assertThat(isStored(NEW)).isTrue();
    }

    @Test
    void anObjectThatCannotBeDeletedHoldsUpNoLaterTopic() throws IOException {
        ObservedStore refusing = new ObservedStore(store);
        refusing.refusedKeys = key -> key.startsWith(OLD.key() + "0/");
        new TopicSweep(refusing, this, DAY).run(KEYS, id -> TopicSweep.TopicState.DELETED);
        ahead = DAY;

        assertThatThrownBy(() -> new TopicSweep(refusing, this, DAY).run(KEYS, id -> TopicSweep.TopicState.DELETED))
                .hasMessageContaining(OLD.key());

        assertThat(isStored(NEW)).isFalse();
        assertThat(root.resolve(OLD.deletionMark())).exists();
    }

    @Test
    void aTopicThatAnOldImageLacksIsOnlyReported() throws IOException {
        sweep(TopicSweep.TopicState.UNKNOWN);
        ahead = DAY.multipliedBy(100);

        assertThat(sweep(TopicSweep.TopicState.UNKNOWN).unknown()).containsExactly(OLD.key());
        assertThat(isStored(OLD)).isTrue();
    }

    @Test
    void aTopicThatABackupHasBroughtBackGetsItsTimeAgain() throws IOException {
        sweep(TopicSweep.TopicState.DELETED);
        ahead = DAY;

        sweep(TopicSweep.TopicState.EXISTS);
        sweep(TopicSweep.TopicState.DELETED);

        assertThat(isStored(OLD)).isTrue();
    }

    @Test
    void nothingIsRemovedWhileTheClockIsInDoubt() throws IOException {
        sweep(TopicSweep.TopicState.DELETED);
        ahead = DAY;
        clockIsTrusted = false;

        sweep(TopicSweep.TopicState.DELETED);

        assertThat(isStored(OLD)).isTrue();
    }

    @Test
    void whatOthersHavePutIntoTheFolderStays() throws IOException {
        store.put(OLD.key() + "0/notes.txt", ObjectStore.Content.EMPTY);
        sweep(TopicSweep.TopicState.DELETED);
        ahead = DAY;

        sweep(TopicSweep.TopicState.DELETED);

        assertThat(store.list(OLD.key()))
                .extracting(ObjectStore.Listed::key)
                .containsExactly(OLD.key() + "0/notes.txt");
    }

    /** Decision 55: this broker has no replica, and those that had one may be gone. */
    @Test
    void theNextControllerRemovesADeletedTopicAndAlsoAnUploadThatArrivesAfterThat() throws IOException {
        StoreUpkeep upkeep = upkeep(1);
        isController = false;
        upkeep.topicDeleted(OLD.id(), null);
        isController = true;
        tickUntil(upkeep, () -> !isStored(OLD));

        isController = false;
        upkeep.tick();
        upload(OLD);
        isController = true;

        tickUntil(upkeep, () -> !isStored(OLD));
        assertThat(isStored(NEW)).isTrue();
    }

    @Test
    void aBrokerIsNamedUntilItSeesTheStore() {
        isController = false;
        StoreUpkeep first = upkeep(1);
        tickUntil(first, () -> first.health().notSharedWith().equals(List.of(new BrokerId(2))));

        upkeep(2).tick();

        tickUntil(first, () -> first.health().notSharedWith().isEmpty());
    }
}
