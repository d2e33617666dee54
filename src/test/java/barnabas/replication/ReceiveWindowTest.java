package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Senders that send whatever their credit allows, to a broker whose disk is slow (rule A8). */
class ReceiveWindowTest {

    private static final int MIB = 1 << 20;
    private static final int APPEND = 128 << 10;

    private final LinkBudget budget = new LinkBudget(96 * MIB, 32 * MIB);

    /** A session, with the rule by which brokers of all versions send. */
    private final class Sender {
        final long window;
        final ReceiveWindow receiver;
        long sent;
        long credited;
        long held;

        Sender(int peers) {
            window = ReceiveWindow.size(budget, peers);
            receiver = new ReceiveWindow(budget.newAccount(), window);
        }

        boolean send() {
            if (sent > credited && sent - credited + APPEND > window) {
                return false;
            }
            sent += APPEND;
            held += APPEND;
            credited = Math.max(credited, receiver.hold(APPEND));
            return true;
        }

        void process() {
            held -= APPEND;
            credited = Math.max(credited, receiver.release(APPEND));
        }
    }

    /** The receiver knows only those that have connected, as a wiped broker does. */
    private List<Sender> stalled(int count) {
        List<Sender> senders =
                IntStream.rangeClosed(1, count).mapToObj(Sender::new).toList();
        sendAll(senders);
        return senders;
    }

    private static void sendAll(List<Sender> senders) {
        boolean sent = true;
        while (sent) {
            sent = false;
            for (Sender sender : senders) {
                sent |= sender.send();
            }
        }
    }

    @Test
    void bothLinksOfAClusterOfThreeReachTheirOwnLimit() {
        assertThat(stalled(2)).extracting(sender -> sender.held).containsOnly(32L * MIB);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 29, 99})
    void manySendersTogetherStayWithinTheBudget(int count) {
        assertThat(stalled(count).stream().mapToLong(sender -> sender.held).sum())
                .isBetween(64L * MIB, 96L * MIB);
    }

    @Test
    void aLinkProceedsWhileAllOthersAreStalled() {
        Sender last = stalled(99).get(98);

        for (int i = 0; i < 1000; i++) {
            long before = last.sent;
            while (last.held > 0) {
                last.process();
            }
            sendAll(List.of(last));
            assertThat(last.sent).isGreaterThan(before);
        }
    }

    @Test
    void theOnlyBusyLinkOfManyGetsFarMoreThanItsWindow() {
        List<Sender> senders = Stream.generate(() -> new Sender(29)).limit(29).toList();

        sendAll(senders.subList(0, 1));

        assertThat(senders.get(0).window).isLessThan(MIB);
        assertThat(senders.get(0).held).isBetween(31L * MIB, 32L * MIB);
    }

    @Test
    void theBytesOfAnEndedSessionCountUntilTheyAreProcessed() {
        Sender sender = stalled(1).get(0);
        sender.process();

        sender.receiver.close();
        assertThat(budget.freeBytes()).isEqualTo(96 * MIB - sender.held);

        while (sender.held > 0) {
            sender.process();
        }
        assertThat(budget.freeBytes()).isEqualTo(96 * MIB);
    }
}
