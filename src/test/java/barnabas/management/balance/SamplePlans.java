package barnabas.management.balance;

import barnabas.balance.BrokerStatus;
import barnabas.balance.Move;
import barnabas.balance.MoveProgress;
import barnabas.balance.MoveThrottle;
import barnabas.balance.Plan;
import barnabas.config.BalanceMode;
import barnabas.metadata.Clusters;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Plans and their parts, for tests of what operators see. */
public final class SamplePlans {
    public static final long GIB = 1L << 30;
    public static final MoveProgress JUST_BEGUN = new MoveProgress(ids(4), 0, null, null);

    private SamplePlans() {}

    /** Has one of each kind of entry. Broker 3 is gone, and broker 4 is new. */
    public static Plan busy() {
        return new Plan(
                BalanceMode.ON,
                "evening out begins in 90 s",
                List.of(
                        new Plan.Moving(
                                orders(0),
                                ids(1, 2, 3),
                                ids(1, 2, 4),
                                GIB,
                                MoveReason.BROKER_GONE,
                                new MoveProgress(
                                        ids(4),
                                        0,
                                        new MoveThrottle("barnabas.balance.bytes-per-second", 50 << 20),
                                        null)),
                        new Plan.Moving(orders(1), ids(2, 1), ids(2, 4), 20 * GIB, null, JUST_BEGUN)),
                List.of(
                        new Move(
                                PartitionId.METADATA,
                                0,
                                ids(1, 2, 3),
                                ids(1, 2, 4),
                                null,
                                0,
                                MoveReason.BROKER_GONE,
                                "broker 3 is gone"),
                        move(orders(3), "broker 2 has 36, broker 4 has 0"),
                        new Move(
                                orders(4),
                                0,
                                ids(1, 2),
                                ids(2, 1),
                                new BrokerId(2),
                                0,
                                MoveReason.LEADER_COUNT,
                                "broker 1 leads 20")),
                List.of(
                        new Plan.Stuck(null, MoveReason.DISK_USE, "broker 1 uses 40 %"),
                        new Plan.Stuck(orders(5), MoveReason.BROKER_GONE, "no majority in <east>")),
                List.of(
                        broker(1, BrokerStatus.UP, 36, 28),
                        broker(2, BrokerStatus.UP, 36, 26),
                        broker(3, BrokerStatus.GONE, 2, 0),
                        broker(4, BrokerStatus.UP, 0, 27)),
                0);
    }

    /** One move of 4 GiB is under way. */
    public static Plan copying(MoveProgress progress) {
        Plan.Moving moving = new Plan.Moving(orders(0), ids(1), ids(4), 4 * GIB, MoveReason.DRAINING, progress);
        return new Plan(
                BalanceMode.ON,
                null,
                List.of(moving),
                List.of(),
                List.of(),
                List.of(broker(1, BrokerStatus.UP, 3, 3)),
                progress.copiedBytes());
    }

    public static Plan of(BalanceMode mode, @Nullable String paused, List<Move> moves, Plan.Stuck... stuck) {
        return new Plan(mode, paused, List.of(), moves, List.of(stuck), List.of(broker(1, BrokerStatus.UP, 3, 3)), 0);
    }

    public static Plan idle(BalanceMode mode, Plan.Broker... brokers) {
        return new Plan(mode, null, List.of(), List.of(), List.of(), List.of(brokers), 0);
    }

    public static Move move(PartitionId partition, String detail) {
        return new Move(partition, 0, ids(1, 2, 3), ids(1, 4, 3), null, 3 * GIB / 2, MoveReason.REPLICA_COUNT, detail);
    }

    public static Plan.Broker broker(int id, BrokerStatus status, int replicas, int afterwards) {
        return new Plan.Broker(
                new BrokerId(id),
                id == 1 ? "east" : "",
                status,
                false,
                false,
                id == 4 ? 0 : 100 * GIB,
                load(replicas),
                load(afterwards));
    }

    public static Plan.Load load(int replicas) {
        return new Plan.Load(replicas, replicas / 3, replicas * GIB, replicas * 1000.0, replicas * 2000.0);
    }

    public static PartitionId orders(int partition) {
        return new PartitionId("orders", partition, new Uuid(7, 1));
    }

    public static List<BrokerId> ids(int... brokers) {
        return Arrays.stream(brokers).mapToObj(BrokerId::new).toList();
    }

    public static BalanceViews.Balance view(Plan plan) {
        return new PlanReader(plan, Clusters.EMPTY).read(10_000);
    }
}
