package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class PeerHandshakesTest {
    private static final int STEPS = 7;

    /** One of two brokers. The inbox has an entry for each introduction: whether it asks for a response. */
    private static final class Side {
        private final String name;
        private final PeerHandshakes introductions = new PeerHandshakes(false);
        private final Deque<Boolean> inbox = new ArrayDeque<>();
        private boolean joined;

        private Side(String name) {
            this.name = name;
        }

        private void introduceTo(Side other) {
            other.inbox.add(introductions.needsReplyFrom(other.name));
        }

        private void tick(Side other) {
            if (introductions.needsReplyFrom(other.name)) {
                introduceTo(other);
            }
        }

        private void hear(Side other) {
            if (!inbox.isEmpty() && introductions.onIntroduction(other.name, inbox.remove())) {
                introduceTo(other);
            }
        }

        private void join(Side other) {
            if (!joined) {
                joined = true;
                introductions.markFormed();
                introduceTo(other);
            }
        }

        private void step(int which, Side other) {
            switch (which) {
                case 0 -> tick(other);
                case 1 -> hear(other);
                default -> join(other);
            }
        }
    }

    @Test
    void twoBrokersAlwaysLearnOfEachOtherAndThenStopAsking() {
        for (int order = 0; order < Math.pow(6, STEPS); order++) {
            Side one = new Side("one");
            Side two = new Side("two");
            for (int step = 0, left = order; step < STEPS; step++, left /= 6) {
                if (left % 2 == 0) {
                    one.step(left % 6 / 2, two);
                } else {
                    two.step(left % 6 / 2, one);
                }
            }
            one.join(two);
            two.join(one);
            one.tick(two);
            two.tick(one);
            for (int answers = 0; answers < 4 * STEPS; answers++) {
                one.hear(two);
                two.hear(one);
            }
            assertThat(one.introductions.needsReplyFrom("two") || two.introductions.needsReplyFrom("one"))
                    .as("a broker still asks after the steps of order %s", order)
                    .isFalse();
            assertThat(one.inbox.size() + two.inbox.size())
                    .as("responses to responses after the steps of order %s", order)
                    .isZero();
        }
    }

    @Test
    void aRestartedBrokerGetsAResponseAlthoughItIsKnown() {
        PeerHandshakes ours = new PeerHandshakes(true);
        ours.onIntroduction("other", false);
        PeerHandshakes theirsAfterARestart = new PeerHandshakes(true);

        assertThat(ours.onIntroduction("other", theirsAfterARestart.needsReplyFrom("us")))
                .isTrue();
    }
}
