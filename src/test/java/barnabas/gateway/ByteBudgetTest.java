package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ByteBudgetTest {
    private static final class Counting implements ByteBudget.Waiter {
        private int wakes;

        @Override
        public void wake() {
            wakes++;
        }

        @Override
        public ActorRef getSelf() {
            return ActorRef.noSender();
        }
    }

    private static final Duration TIMEOUT = Duration.ofNanos(10);

    private final ByteBudget budget = new ByteBudget(100);
    private final Counting one = new Counting();
    private final Counting two = new Counting();

    @Test
    void bytesAreTakenAheadOnlyWhileThatLeavesHalfOfTheBudget() {
        assertThat(budget.tryAcquireAhead(30)).isTrue();
        assertThat(budget.tryAcquireAhead(21)).isFalse();
        assertThat(budget.tryAcquireAhead(20)).isTrue();
        assertThat(budget.used()).isEqualTo(50);
    }

    @Test
    void aConnectionThatHasToWaitIsWokenWhenBytesAreReleased() {
        budget.acquire(75);
        assertThat(budget.admitReader(one, false)).isFalse();
        budget.release(1);
        assertThat(one.wakes).isEqualTo(1);
        assertThat(budget.admitReader(one, false)).isTrue();
    }

    @Test
    void oneIncompleteRequestAtATimeIsReadToItsEnd() {
        budget.acquire(75);
        assertThat(budget.admitReader(one, true)).isTrue();
        assertThat(budget.admitReader(two, true)).isFalse();
        assertThat(budget.admitReader(one, true)).isTrue();
        budget.requestBegan(one, 20, 0);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.admitReader(two, true)).isTrue();
    }

    @Test
    void theNextOneHasToWaitWhileCompleteRequestsUseAQuarterOfTheBudget() {
        budget.acquire(120);
        budget.requestBegan(one, 25, 0);
        assertThat(budget.admitReader(two, true)).isFalse();
        budget.requestEnded(25);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.admitReader(two, true)).isTrue();
    }

    @Test
    void clientsThatStallBeforeTheEndOfTheirRequestsExceedTheBudgetByOneRequest() {
        int requestBytes = 30;
        List<Counting> clients = Stream.generate(Counting::new).limit(20).toList();
        Map<Counting, Integer> received = new HashMap<>();
        for (int now = 0; now < 100; now++) {
            for (Counting client : clients) {
                int bytes = received.getOrDefault(client, 0);
                while (bytes < requestBytes - 1 && budget.admitReader(client, bytes > 0)) {
                    budget.acquire(1);
                    bytes++;
                }
                received.put(client, bytes);
            }
            budget.overdueWaiter(now, TIMEOUT);
        }
        assertThat(budget.used()).isBetween(75L, 100L + requestBytes);
    }

    @Test
    void aConnectionIsOverdueWhenItsRequestKeepsOthersWaiting() {
        budget.acquire(75);
        assertThat(budget.admitReader(one, true)).isTrue();
        assertThat(budget.overdueWaiter(0, TIMEOUT)).isNull();
        assertThat(budget.overdueWaiter(100, TIMEOUT)).as("nobody waits").isNull();
        assertThat(budget.admitReader(two, true)).isFalse();
        assertThat(budget.overdueWaiter(100, TIMEOUT)).isNull();
        assertThat(budget.overdueWaiter(109, TIMEOUT)).isNull();
        assertThat(budget.overdueWaiter(110, TIMEOUT)).isSameAs(one);

        budget.onRequestComplete(one);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.admitReader(one, true)).isFalse();
        assertThat(budget.overdueWaiter(111, TIMEOUT))
                .as("each has the same time")
                .isNull();
        assertThat(budget.overdueWaiter(121, TIMEOUT)).isSameAs(two);
    }

    @Test
    void theObjectsOfAParsedRequestCountToo() {
        budget.acquire(10);
        budget.requestBegan(one, 10, 32);
        assertThat(budget.available()).isEqualTo(58);
        budget.requestEnded(42);
        assertThat(budget.available()).isEqualTo(100);
    }
}
