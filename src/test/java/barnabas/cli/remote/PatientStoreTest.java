package barnabas.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import barnabas.store.StoreException.Kind;
import barnabas.store.UnreadableObjectException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule U37, with a store of the objects a, b and c. Time passes only in pauses and failures. */
class PatientStoreTest implements ObjectStore, PatientStore.Clock {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private Duration waited = Duration.ZERO;
    private Duration failsAfter = Duration.ZERO;
    private Kind kind;
    private Predicate<String> fails = key -> false;
    private final ObjectStore patient = new PatientStore(this, new PrintStream(said, true, UTF_8), this);

    private void failAfterListing(Kind how, Predicate<String> keys) throws StoreException {
        patient.list("");
        kind = how;
        fails = keys;
    }

    @ParameterizedTest
    @EnumSource(names = {"THROTTLED", "TRANSIENT"})
    void aCommandWaitsThroughMinutesOfFailuresAndSaysSo(Kind how) throws IOException {
        failAfterListing(how, key -> waited.toMinutes() < 5);

        assertThat(patient.get("b", 0, 1).remaining()).isOne();
        assertThat(said.toString(UTF_8))
                .startsWith("barnabas: Trying again for up to 10 min, because the store fails.");
    }

    @Test
    void aThrottledObjectIsNeverTakenForLostAndNotWaitedForForEver() throws IOException {
        failAfterListing(Kind.THROTTLED, "b"::equals);

        assertThatThrownBy(() -> patient.get("b", 0, 1)).isInstanceOf(StoreException.class);
        assertThat(waited.toMinutes()).isEqualTo(PatientStore.WAIT_MAX.toMinutes());
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSIENT", "REFUSED"})
    void anObjectThatFailsAloneIsUnreadableAndIsWaitedForOnlyOnce(Kind how) throws IOException {
        failAfterListing(how, "b"::equals);

        assertThatThrownBy(() -> patient.get("b", 0, 1)).isInstanceOf(UnreadableObjectException.class);
        Duration first = waited;
        assertThatThrownBy(() -> patient.get("b", 1, 1)).isInstanceOf(UnreadableObjectException.class);

        assertThat(waited).isEqualTo(first).isBetween(Duration.ofMillis(1), Duration.ofSeconds(30));
    }

    @Test
    void aMissingPermissionForAllObjectsEndsTheCommandAtOnceAndLosesNothing() throws IOException {
        failAfterListing(Kind.REFUSED, key -> true);

        assertThatThrownBy(() -> patient.get("b", 0, 1)).isInstanceOf(StoreException.class);
        assertThat(waited).isZero();
    }

    @Test
    void aServerThatHasNeverAnsweredIsNotWaitedFor() {
        kind = Kind.TRANSIENT;
        fails = key -> true;

        assertThatThrownBy(() -> patient.list("")).isInstanceOf(StoreException.class);
        assertThat(waited).isZero();
    }

    @Test
    void theTimeInWhichRequestsHangCountsAsWaited() throws IOException {
        failAfterListing(Kind.TRANSIENT, key -> true);
        failsAfter = Duration.ofMinutes(1);

        assertThatThrownBy(() -> patient.get("b", 0, 1)).isInstanceOf(StoreException.class);
        assertThat(waited.toMinutes()).isBetween(10L, 13L);
    }

    @Override
    public long nanoTime() {
        return waited.toNanos();
    }

    @Override
    public void sleep(Duration pause) {
        waited = waited.plus(pause);
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws StoreException {
        if (fails.test(key)) {
            sleep(failsAfter);
            throw new StoreException(kind, "the store fails", null);
        }
        return ByteBuffer.allocate(length);
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        get(folder, 0, 0);
        return Stream.of("a", "b", "c").map(key -> new Listed(key, 2, 0)).toList();
    }

    @Override
    public Children children(String folder) throws StoreException {
        return new Children(list(folder), List.of());
    }

    @Override
    public void put(String key, Content content) {
        throw new AssertionError("a command has written " + key);
    }

    @Override
    public void delete(String key) {
        throw new AssertionError("a command has deleted " + key);
    }
}
