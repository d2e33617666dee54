package barnabas.access.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class JwksCacheTest {
    /** The clock may have any value, also a negative one. */
    private long nowNanos = -Duration.ofHours(30).toNanos();

    private final SigningKeys provider = new SigningKeys();
    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final JwksCache cache = new JwksCache(this::read, threads::add, () -> nowNanos);
    private boolean away;
    private int reads;

    private Jwks read() throws IOException {
        reads++;
        if (away) {
            throw new IOException("connection refused");
        }
        return Jwks.parse(provider.jwks());
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
        cache.refresh();
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
    }

    private String current() {
        return cache.current().toString();
    }

    private String published() {
        return Jwks.parse(provider.jwks()).toString();
    }

    @Test
    void theKeysAreReadAtOnceAndThenEveryHour() {
        pass(Duration.ZERO);
        assertThat(current()).isEqualTo(published());
        String first = current();
        provider.change();
        pass(Duration.ofMinutes(59));
        assertThat(current()).isEqualTo(first);
        pass(Duration.ofMinutes(1));
        assertThat(current()).isEqualTo(published()).isNotEqualTo(first);
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void withoutKeysTheProviderIsAskedAgainAfterASecond() {
        away = true;
        pass(Duration.ZERO);
        away = false;
        pass(Duration.ofSeconds(1));
        assertThat(current()).isEqualTo(published());
    }

    @Test
    void anUnknownKeyIsLookedForAtMostEveryThirtySeconds() {
        pass(Duration.ZERO);
        pass(Duration.ofSeconds(30));
        provider.change();
        CompletionStage<Void> newer = cache.awaitNewerKeys();
        CompletionStage<Void> same = cache.awaitNewerKeys();
        assertThat(newer.toCompletableFuture()).isNotDone();
        pass(Duration.ZERO);
        assertThat(newer.toCompletableFuture()).isDone();
        assertThat(same.toCompletableFuture()).isDone();
        assertThat(current()).isEqualTo(published());
        assertThat(reads).isEqualTo(2);

        pass(Duration.ofSeconds(29));
        assertThat(cache.awaitNewerKeys().toCompletableFuture()).isDone();
        assertThat(threads).isEmpty();
        pass(Duration.ofSeconds(1));
        cache.awaitNewerKeys();
        assertThat(threads).hasSize(1);
    }

    @Test
    void theLastKeysAreUsedForADayWhileTheProviderIsAway() {
        pass(Duration.ZERO);
        String known = current();
        away = true;
        for (int hour = 1; hour < 24; hour++) {
            pass(Duration.ofHours(1));
            assertThat(current()).isEqualTo(known);
        }
        assertThat(reads).as("a failed read is not repeated").isEqualTo(24);
        pass(Duration.ofHours(1));
        assertThat(cache.current().isEmpty()).isTrue();
        away = false;
        pass(Duration.ofHours(1));
        assertThat(current()).isEqualTo(known);
    }

    @Test
    void aProviderThatWasAwayAtTheStartIsAskedForTheFirstToken() {
        away = true;
        pass(Duration.ZERO);
        assertThat(cache.current().isEmpty()).isTrue();
        away = false;
        pass(Duration.ofSeconds(30));
        cache.awaitNewerKeys();
        pass(Duration.ZERO);
        assertThat(current()).isEqualTo(published());
    }
}
