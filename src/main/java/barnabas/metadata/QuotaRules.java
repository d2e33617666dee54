package barnabas.metadata;

import barnabas.model.Outcome;
import barnabas.quota.QuotaEntity;
import barnabas.quota.QuotaType;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Which quotas can be set. The errors are Kafka's. */
public final class QuotaRules {
    private QuotaRules() {}

    public static Outcome validate(AccessChange.SetQuotas set) {
        QuotaEntity entity = set.entity();
        boolean ofClients = entity.user() != null || entity.clientId() != null;
        if (!ofClients && entity.ip() == null) {
            return invalid("A quota needs a user, a client id or an address.");
        }
        if (ofClients && entity.ip() != null) {
            return invalid("A quota for an address cannot name a user or a client id.");
        }
        for (Map.Entry<String, @Nullable Double> limit : set.limits().entrySet()) {
            Outcome valid = validate(limit.getKey(), limit.getValue(), !ofClients);
            if (!valid.succeeded()) {
                return valid;
            }
        }
        return Outcome.DONE;
    }

    private static Outcome validate(String key, @Nullable Double limit, boolean ofAddress) {
        Optional<QuotaType> type = QuotaType.of(key).filter(known -> known.isOfAddresses() == ofAddress);
        if (type.isEmpty()) {
            return invalid("There is no quota " + key + " for this kind of entity.");
        }
        if (limit == null) {
            return Outcome.DONE;
        }
        if (!(limit > 0)) {
            return invalid("The quota " + key + " must be above 0.");
        }
        return type.get().isInteger() && limit != Math.rint(limit)
                ? invalid("The quota " + key + " must be a whole number.")
                : Outcome.DONE;
    }

    private static Outcome invalid(String message) {
        return Outcome.refused(Errors.INVALID_REQUEST, message);
    }
}
