package barnabas.quota;

import java.util.Optional;
import java.util.function.Supplier;

/** What the clients of this broker have used of their quotas. Thread-safe. */
public final class Usage {
    /** Nobody has a quota. */
    public static final Usage UNLIMITED = new Usage(() -> Quotas.NONE);

    private final Supplier<Quotas> quotas;
    private final Buckets buckets = new Buckets();

    /** @param quotas the current ones */
    public Usage(Supplier<Quotas> quotas) {
        this.quotas = quotas;
    }

    /** Whether anybody has a quota of this type. If not, nothing needs to be counted. */
    public boolean isLimited(QuotaType type) {
        return quotas.get().limits(type);
    }

    /** The most that this client may use in a second; empty if it has no quota. */
    public Optional<Double> limit(QuotaType type, String user, String clientId) {
        return quotas.get().find(type, user, clientId).map(Quotas.Limit::perSecond);
    }

    /**
     * Counts what a client has used. Returns for how many seconds it should use nothing more.
     *
     * @param amount negative to take back what was counted
     */
    public double add(QuotaType type, String user, String clientId, double amount, long nowNanos) {
        return quotas.get()
                .find(type, user, clientId)
                .map(limit -> buckets.getOrCreate(type, limit, user, nowNanos).add(amount, limit.perSecond(), nowNanos))
                .orElse(0.0);
    }

    /** For how many seconds a client should use nothing more. */
    public double delaySeconds(QuotaType type, String user, String clientId, long nowNanos) {
        return add(type, user, clientId, 0, nowNanos);
    }

    /** Counts a connection and returns 0, or returns by how many seconds it comes too early and must be refused. */
    public double tryAdmitConnection(String ip, long nowNanos) {
        return quotas.get()
                .ofAddress(ip)
                .map(limit -> buckets.getOrCreate(QuotaType.CONNECTION_CREATION_RATE, limit, "", nowNanos)
                        .addIfWithin(1, limit.perSecond(), nowNanos))
                .orElse(0.0);
    }

    int size() {
        return buckets.size();
    }
}
