package barnabas.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LoginQueueTest {
    private final Queue<Runnable> started = new ArrayDeque<>();
    private final LoginQueue queue = new LoginQueue(started::add);
    private final List<Integer> checked = new ArrayList<>();

    private CompletableFuture<Boolean> login(int host) throws UnknownHostException {
        return queue.submit(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}), () -> checked.add(host))
                .toCompletableFuture();
    }

    private void runAll() {
        while (!started.isEmpty()) {
            assertThat(started).hasSizeLessThanOrEqualTo(LoginQueue.RUNNING_MAX);
            started.remove().run();
        }
    }

    @Test
    void addressesTakeTurns() throws Exception {
        List<CompletableFuture<Boolean>> logins = new ArrayList<>();
        for (int host : List.of(1, 1, 1, 2, 2, 2, 3, 3, 4)) {
            logins.add(login(host));
        }
        runAll();

        assertThat(logins).allMatch(CompletableFuture::isDone);
        assertThat(checked).containsExactly(1, 2, 3, 4, 1, 2, 3, 1, 2);
    }

    @Test
    void oneAddressCannotTakeTheThreadsOrThePlacesOfOthers() throws Exception {
        List<CompletableFuture<Boolean>> flood = new ArrayList<>();
        for (int i = 0; i < LoginQueue.WAITING_MAX + 5; i++) {
            flood.add(login(1));
        }
        CompletableFuture<Boolean> other = login(2);
        runAll();

        assertThat(other).isCompleted();
        assertThat(checked).startsWith(1, 2);
        assertThat(flood)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(5);
    }

    @Test
    void aCheckThatNobodyWaitsForIsSkipped() throws Exception {
        login(1).cancel(false);
        CompletableFuture<Boolean> next = login(1);
        runAll();

        assertThat(next).isCompleted();
        assertThat(checked).hasSize(1);
    }
}
