package barnabas.balance;

import barnabas.config.BalanceSettings;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers since when each broker is up or out of reach (rules W7, W8). It begins at the controller's election, and so
 * do all its times.
 */
final class BrokerWatch {
    /** For so long, a move to a broker mentions that the broker came up. */
    private static final long RECENT_MS = Duration.ofHours(1).toMillis();

    /** The incarnation shows a restart that was over between two looks. */
    private record State(boolean reachable, boolean up, long incarnation) {}

    /** @param isFirst whether the controller has found the broker in this state, which may be much older */
    private record Since(State state, long ms, boolean isFirst, Absences absences) {}

    private final BalanceSettings settings;
    private Map<BrokerId, Since> brokers = Map.of();
    private long changedMs;
    private long nowMs;

    BrokerWatch(BalanceSettings settings, long electedMs) {
        this.settings = settings;
        this.changedMs = electedMs;
        this.nowMs = electedMs;
    }

    void observe(Observation seen, long atMs) {
        long passedMs = atMs - nowMs;
        nowMs = atMs;
        Map<BrokerId, Since> next = new TreeMap<>();
        seen.image().brokers().forEach((id, broker) -> {
            boolean reachable = seen.reachable().contains(id);
            State state = new State(reachable, reachable && seen.up().contains(id), broker.incarnation());
            next.put(id, update(brokers.get(id), state, passedMs));
        });
        if (!next.keySet().equals(brokers.keySet())) {
            changedMs = nowMs;
        }
        brokers = next;
    }

    private Since update(@Nullable Since before, State state, long passedMs) {
        Absences absences = before == null ? new Absences(settings) : before.absences();
        absences.observe(state.reachable(), passedMs);
        if (before != null && before.state().equals(state)) {
            return before;
        }
        if (!absences.isFlapping()) {
            changedMs = nowMs;
        }
        return new Since(state, nowMs, brokers.isEmpty(), absences);
    }

    /** All registered brokers, in the order of their ids. */
    Map<BrokerId, BrokerStatus> statuses() {
        Map<BrokerId, BrokerStatus> statuses = new TreeMap<>();
        brokers.forEach((id, since) -> statuses.put(id, status(since)));
        return statuses;
    }

    private static BrokerStatus status(Since since) {
        if (since.absences().isGone()) {
            return BrokerStatus.GONE;
        }
        if (!since.state().reachable()) {
            return BrokerStatus.UNREACHABLE;
        }
        return since.state().up() && !since.absences().isFlapping() ? BrokerStatus.UP : BrokerStatus.NOT_UP;
    }

    boolean isGone(BrokerId broker) {
        Since since = brokers.get(broker);
        return since != null && since.absences().isGone();
    }

    /** Describes a broker that is out of reach or gone. */
    String describeAbsence(BrokerId broker) {
        long replaceAfterMs = settings.replaceAfter().toMillis();
        long unreachableMs = unreachableMs(broker);
        return "broker " + broker + " has been unreachable for "
                + (isGone(broker) && unreachableMs < replaceAfterMs
                        ? Amounts.time(replaceAfterMs) + ", with interruptions"
                        : Amounts.time(unreachableMs));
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
        Since since = brokers.get(broker);
        return since != null && !since.isFirst() && upMs(broker) < RECENT_MS;
    }

    /** The time since the last change of brokers or controller. Brokers that flap do not count. */
    long unchangedMs() {
        return nowMs - changedMs;
    }
}
