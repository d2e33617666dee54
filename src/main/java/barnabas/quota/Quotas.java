package barnabas.quota;

import static barnabas.quota.QuotaEntity.DEFAULT;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** All quotas of a cluster. Immutable. */
public final class Quotas {
    public static final Quotas NONE = new Quotas(HashTreePMap.empty());

    /**
     * The quota that holds for a client.
     *
     * @param user with {@code clientId}, says who shares the quota. Empty if all users do
     * @param isDefault whether each client id, or each address, has this quota without being named
     */
    record Limit(double perSecond, String user, String clientId, boolean isDefault) {}

    private final PMap<QuotaEntity, PMap<QuotaType, Double>> limits;
    private final Set<QuotaType> types = EnumSet.noneOf(QuotaType.class);

    private Quotas(PMap<QuotaEntity, PMap<QuotaType, Double>> limits) {
        this.limits = limits;
        limits.values().forEach(own -> types.addAll(own.keySet()));
    }

    /**
     * Changes quotas of one entity. Returns this object if they are so already.
     *
     * @param changes by Kafka's names. Null removes a quota
     */
    public Quotas with(QuotaEntity entity, Map<String, @Nullable Double> changes) {
        PMap<QuotaType, Double> before = limits.getOrDefault(entity, HashTreePMap.empty());
        PMap<QuotaType, Double> own = before;
        for (Map.Entry<String, @Nullable Double> change : changes.entrySet()) {
            QuotaType type = QuotaType.of(change.getKey()).orElse(null);
            Double limit = change.getValue();
            if (type != null) { // else a later version has set it
                own = limit == null ? own.minus(type) : own.plus(type, limit);
            }
        }
        if (own.equals(before)) {
            return this;
        }
        return new Quotas(own.isEmpty() ? limits.minus(entity) : limits.plus(entity, own));
    }

    public Map<QuotaEntity, ? extends Map<QuotaType, Double>> all() {
        return limits;
    }

    /** Whether anybody has a quota of this type. */
    boolean limits(QuotaType type) {
        return types.contains(type);
    }

    /** The most specific quota for this user and client id. */
    Optional<Limit> find(QuotaType type, String user, String clientId) {
        return of(type, user, clientId, user, clientId)
                .or(() -> of(type, user, DEFAULT, user, clientId))
                .or(() -> of(type, user, null, user, ""))
                .or(() -> of(type, DEFAULT, clientId, user, clientId))
                .or(() -> of(type, DEFAULT, DEFAULT, user, clientId))
                .or(() -> of(type, DEFAULT, null, user, ""))
                .or(() -> of(type, null, clientId, "", clientId))
                .or(() -> of(type, null, DEFAULT, "", clientId));
    }

    private Optional<Limit> of(
            QuotaType type, @Nullable String user, @Nullable String clientId, String ofUser, String ofClientId) {
        return value(type, new QuotaEntity(user, clientId, null))
                .map(perSecond -> new Limit(perSecond, ofUser, ofClientId, DEFAULT.equals(clientId)));
    }

    private Optional<Double> value(QuotaType type, QuotaEntity entity) {
        return Optional.ofNullable(limits.get(entity)).map(own -> own.get(type));
    }

    /** The quota for connections from an address, which takes the place of the client id. */
    Optional<Limit> ofAddress(String ip) {
        return ofAddress(ip, ip).or(() -> ofAddress(DEFAULT, ip));
    }

    private Optional<Limit> ofAddress(String named, String ip) {
        return value(QuotaType.CONNECTION_CREATION_RATE, new QuotaEntity(null, null, named))
                .map(perSecond -> new Limit(perSecond, "", ip, named.equals(DEFAULT)));
    }

    @Override
    public String toString() {
        return limits.toString();
    }
}
