package barnabas.cli.cluster;

import static barnabas.management.balance.SamplePlans.broker;
import static barnabas.management.balance.SamplePlans.idle;
import static barnabas.management.balance.SamplePlans.move;
import static barnabas.management.balance.SamplePlans.orders;
import static barnabas.management.balance.SamplePlans.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.balance.BrokerStatus;
import barnabas.balance.MoveProgress;
import barnabas.balance.MoveThrottle;
import barnabas.balance.Plan;
import barnabas.config.BalanceMode;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.balance.SamplePlans;
import barnabas.metadata.MoveReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BalanceWaitTest {
    private static final Balance EMPTY = view(idle(BalanceMode.ON));

    private final List<String> progress = new ArrayList<>();
    private final BalanceWait wait = new BalanceWait(progress::add, 0);
    private long nowMs;

    private static Balance moves(int count, BalanceMode mode, @Nullable String paused) {
        return view(SamplePlans.of(mode, paused, Collections.nCopies(count, move(orders(0), "uneven"))));
    }

    private static Balance stuck(MoveReason reason) {
        return view(SamplePlans.of(BalanceMode.ON, null, List.of(), new Plan.Stuck(null, reason, "no room")));
    }

    /** Whether the wait ends if it gets this plan once a second. */
    private boolean endsWithin(int seconds, Balance plan) {
        for (int second = 0; second < seconds; second++) {
            boolean ends = wait.endsWith(plan, nowMs);
            nowMs += 1000;
            if (ends) {
                return true;
            }
        }
        return false;
    }

    @Test
    void itEndsAsSoonAsThePlanIsEmpty() {
        assertThat(endsWithin(600, moves(2, BalanceMode.ON, null))).isFalse();
        assertThat(endsWithin(600, moves(2, BalanceMode.ON, "evening out begins in 5 s")))
                .isFalse();
        assertThat(endsWithin(1, EMPTY)).isTrue();
        assertThat(BalanceWait.failure(EMPTY)).isNull();
    }

    @Test
    void itWaitsForTheLastMovesUnderWay() {
        Plan busy = SamplePlans.busy();
        assertThat(endsWithin(
                        600, view(new Plan(BalanceMode.OFF, null, busy.moving(), List.of(), List.of(), List.of(), 0))))
                .isFalse();
    }

    @Test
    void itFailsIfTheModeHoldsBackWhatIsLeft() {
        assertThat(endsWithin(5, moves(3, BalanceMode.OFF, "the mode is off"))).isFalse();
        Balance shorter = moves(2, BalanceMode.OFF, "the mode is off");
        assertThat(endsWithin(5, shorter)).as("a leadership has just moved").isFalse();
        assertThat(endsWithin(1, shorter)).isTrue();
        assertThat(BalanceWait.failure(shorter)).startsWith("The mode off does not allow the 2 moves left");
    }

    @Test
    void itFailsOnlyIfARepairStaysStuck() {
        Balance stuck = stuck(MoveReason.DRAINING);
        assertThat(endsWithin(15, stuck)).isFalse();
        wait.noPlan("There is no controller.", nowMs);
        assertThat(endsWithin(15, stuck)).isFalse();
        assertThat(endsWithin(1, stuck)).isTrue();
        assertThat(BalanceWait.failure(stuck)).startsWith("The balancer is stuck at 1 repair.");
    }

    @Test
    void aLoadThatStaysUnevenIsNoFailure() {
        assertThat(endsWithin(6, stuck(MoveReason.REPLICA_COUNT))).isTrue();
        assertThat(BalanceWait.failure(stuck(MoveReason.REPLICA_COUNT))).isNull();
    }

    @Test
    void itWaitsForAJoiningBrokerIfThatWillGetItsShare() {
        Plan.Broker joining = broker(4, BrokerStatus.NOT_UP, 0, 0);
        assertThat(endsWithin(600, view(idle(BalanceMode.ON, joining)))).isFalse();
        assertThat(endsWithin(1, view(idle(BalanceMode.REPAIR, joining)))).isTrue();
    }

    @Test
    void itGivesUpAMinuteAfterTheLastPlan() {
        wait.endsWith(moves(1, BalanceMode.ON, null), 100_000);
        wait.noPlan("There is no controller.", 159_000);
        assertThatThrownBy(() -> wait.noPlan("There is no controller.", 160_000))
                .hasMessage("There has been no plan for a minute. There is no controller.");
    }

    @Test
    void itReportsChangesEveryFiveSecondsAtMost() {
        endsWithin(1, moves(3, BalanceMode.ON, "evening out begins in 1 s"));
        endsWithin(4, moves(2, BalanceMode.ON, null));
        endsWithin(60, moves(1, BalanceMode.ON, null));
        assertThat(progress)
                .containsExactly(
                        "mode on, 3 moves, 4.5 GiB, about 2 min; replicas per broker 3; evening out begins in 1 s",
                        "mode on, 1 move, 1.5 GiB, about 31 s; replicas per broker 3");
    }

    @Test
    void itReportsTheBytesCopiedAndTheTimeLeftUnderAThrottleOfKafkas() {
        MoveThrottle throttle = new MoveThrottle("leader.replication.throttled.rate", 1 << 20);
        endsWithin(1, view(SamplePlans.copying(new MoveProgress(SamplePlans.ids(4), SamplePlans.GIB, throttle, null))));

        assertThat(progress)
                .singleElement()
                .asString()
                .contains("1.0 GiB of 4.0 GiB copied, about 52 min")
                .endsWith("throttled by leader.replication.throttled.rate=1048576");
    }

    @Test
    void itFailsIfAMoveHangsAgainAfterItsNewBeginning() {
        MoveProgress.Stall stall = new MoveProgress.Stall("broker 4 is offline", false);
        Balance stalled = view(SamplePlans.copying(new MoveProgress(SamplePlans.ids(4), 0, null, stall)));

        assertThat(endsWithin(30, stalled)).isFalse();
        assertThat(endsWithin(40, view(SamplePlans.copying(SamplePlans.JUST_BEGUN))))
                .isFalse();
        assertThat(endsWithin(15, stalled)).isFalse();
        assertThat(endsWithin(1, stalled)).isTrue();
        assertThat(BalanceWait.failure(stalled)).startsWith("There is no progress in 1 move");
    }
}
