package barnabas.balance;

import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers since when each broker is up or out of reach (rules W7, W8). It begins at the controller's election, and so
 * do all its times.
 */
final class BrokerWatch {
    /** For so long, a move to a broker mentions that the broker came up. */
    private static final long RECENT_MS = Duration.ofHours(1).toMillis();

    /** The incarnation shows a restart that was over between two looks. */
    private record State(boolean reachable, boolean up, long incarnation) {}

    private record Since(State state, long ms) {}

    private final long replaceAfterMs;
    private final long electedMs;
    private Map<BrokerId, Since> brokers = Map.of();
    private long changedMs;
    private long nowMs;

    BrokerWatch(Duration replaceAfter, long electedMs) {
        this.replaceAfterMs = replaceAfter.toMillis();
        this.electedMs = electedMs;
        this.changedMs = electedMs;
        this.nowMs = electedMs;
    }

    void observe(Observation seen, long atMs) {
        nowMs = atMs;
        Map<BrokerId, Since> next = new TreeMap<>();
        seen.image().brokers().forEach((id, broker) -> {
            boolean reachable = seen.reachable().contains(id);
            State state = new State(reachable, reachable && seen.up().contains(id), broker.incarnation());
            Since before = brokers.get(id);
            next.put(id, before != null && before.state().equals(state) ? before : new Since(state, nowMs));
        });
        if (!next.equals(brokers)) {
            changedMs = nowMs;
        }
        brokers = next;
    }

    /** All registered brokers, in the order of their ids. */
    Map<BrokerId, BrokerStatus> statuses() {
        Map<BrokerId, BrokerStatus> statuses = new TreeMap<>();
        brokers.forEach((id, since) -> statuses.put(id, status(since)));
        return statuses;
    }

    private BrokerStatus status(Since since) {
        if (since.state().reachable()) {
            return since.state().up() ? BrokerStatus.UP : BrokerStatus.NOT_UP;
        }
        return nowMs - since.ms() >= replaceAfterMs ? BrokerStatus.GONE : BrokerStatus.UNREACHABLE;
    }

    /** 0 for a broker within reach. */
    long unreachableMs(BrokerId broker) {
        Since since = brokers.get(broker);
        return since == null || since.state().reachable() ? 0 : nowMs - since.ms();
    }

    /** 0 for a broker that is not up. */
    long upMs(BrokerId broker) {
        Since since = brokers.get(broker);
        return since == null || !since.state().up() ? 0 : nowMs - since.ms();
    }

    /** Whether a broker that is up came up lately, and after the controller's election. */
    boolean cameUpLately(BrokerId broker) {
        return upMs(broker) < Math.min(RECENT_MS, nowMs - electedMs);
    }

    /** The time since the last change of brokers or controller. */
    long unchangedMs() {
        return nowMs - changedMs;
    }
}
