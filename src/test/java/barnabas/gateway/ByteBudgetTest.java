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

    private static final Duration PATIENCE = Duration.ofNanos(10);

    private final ByteBudget budget = new ByteBudget(100);
    private final Counting one = new Counting();
    private final Counting two = new Counting();

    @Test
    void bytesAreTakenAheadOnlyWhileThatLeavesHalfOfTheBudget() {
        assertThat(budget.tryTakeAhead(30)).isTrue();
        assertThat(budget.tryTakeAhead(21)).isFalse();
        assertThat(budget.tryTakeAhead(20)).isTrue();
        assertThat(budget.used()).isEqualTo(50);
    }

    @Test
    void aConnectionThatHasToWaitIsWokenWhenBytesAreReleased() {
        budget.take(75);
        assertThat(budget.mayRead(one, false)).isFalse();
        budget.give(1);
        assertThat(one.wakes).isEqualTo(1);
        assertThat(budget.mayRead(one, false)).isTrue();
    }

    @Test
    void oneIncompleteRequestAtATimeIsReadToItsEnd() {
        budget.take(75);
        assertThat(budget.mayRead(one, true)).isTrue();
        assertThat(budget.mayRead(two, true)).isFalse();
        assertThat(budget.mayRead(one, true)).isTrue();
        budget.requestBegan(one, 20, 0);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.mayRead(two, true)).isTrue();
    }

    @Test
    void theNextOneHasToWaitWhileCompleteRequestsUseAQuarterOfTheBudget() {
        budget.take(120);
        budget.requestBegan(one, 25, 0);
        assertThat(budget.mayRead(two, true)).isFalse();
        budget.requestEnded(25);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.mayRead(two, true)).isTrue();
    }

    @Test
    void clientsThatStallBeforeTheEndOfTheirRequestsExceedTheBudgetByOneRequest() {
        int requestBytes = 30;
        List<Counting> clients = Stream.generate(Counting::new).limit(20).toList();
        Map<Counting, Integer> received = new HashMap<>();
        for (int now = 0; now < 100; now++) {
            for (Counting client : clients) {
                int bytes = received.getOrDefault(client, 0);
                while (bytes < requestBytes - 1 && budget.mayRead(client, bytes > 0)) {
                    budget.take(1);
                    bytes++;
                }
                received.put(client, bytes);
            }
            budget.overdue(now, PATIENCE);
        }
        assertThat(budget.used()).isBetween(75L, 100L + requestBytes);
    }

    @Test
    void aConnectionIsOverdueWhenItsRequestKeepsOthersWaiting() {
        budget.take(75);
        assertThat(budget.mayRead(one, true)).isTrue();
        assertThat(budget.overdue(0, PATIENCE)).isNull();
        assertThat(budget.overdue(100, PATIENCE)).as("nobody waits").isNull();
        assertThat(budget.mayRead(two, true)).isFalse();
        assertThat(budget.overdue(100, PATIENCE)).isNull();
        assertThat(budget.overdue(109, PATIENCE)).isNull();
        assertThat(budget.overdue(110, PATIENCE)).isSameAs(one);

        budget.done(one);
        assertThat(two.wakes).isEqualTo(1);
        assertThat(budget.mayRead(one, true)).isFalse();
        assertThat(budget.overdue(111, PATIENCE)).as("each has the same time").isNull();
        assertThat(budget.overdue(121, PATIENCE)).isSameAs(two);
    }

    @Test
    void theObjectsOfAParsedRequestCountToo() {
        budget.take(10);
        budget.requestBegan(one, 10, 32);
        assertThat(budget.left()).isEqualTo(58);
        budget.requestEnded(42);
        assertThat(budget.left()).isEqualTo(100);
    }
}
