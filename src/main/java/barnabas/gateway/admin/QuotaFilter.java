package barnabas.gateway.admin;

import barnabas.model.Outcome;
import barnabas.quota.QuotaType;
import barnabas.quota.Quotas;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.jspecify.annotations.Nullable;

/** Finds the quotas that a request asks for. It names the types of entities, and perhaps their names. */
record QuotaFilter(DescribeClientQuotasRequestData asked) {
    static Outcome validate(DescribeClientQuotasRequestData asked) {
        Set<String> types = new HashSet<>();
        for (ComponentData part : asked.components()) {
            if (part.entityType().isEmpty()) {
                return invalid("A part of the filter has no entity type.");
            }
            if (!types.add(part.entityType())) {
                return invalid("The filter has the type " + part.entityType() + " more than once.");
            }
            if (!ClientQuotaEntity.isValidEntityType(part.entityType())) {
                return Outcome.refused(
                        Errors.UNSUPPORTED_VERSION,
                        "There are no quotas for entities of the type " + part.entityType() + ".");
            }
            Outcome valid = validate(part);
            if (!valid.succeeded()) {
                return valid;
            }
        }
        return types.contains(ClientQuotaEntity.IP) && types.size() > 1
                ? invalid("A filter for addresses cannot name users or client ids.")
                : Outcome.DONE;
    }

    private static Outcome validate(ComponentData part) {
        boolean named = part.match() != null;
        return switch (part.matchType()) {
            case DescribeClientQuotasRequest.MATCH_TYPE_EXACT ->
                named ? Outcome.DONE : invalid("A filter for one name needs that name.");
            case DescribeClientQuotasRequest.MATCH_TYPE_DEFAULT ->
                named ? invalid("A filter for the default cannot have a name.") : Outcome.DONE;
            case DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED ->
                named ? invalid("A filter for all names cannot have a name.") : Outcome.DONE;
            default -> invalid("A filter cannot have the match type " + part.matchType() + ".");
        };
    }

    private static Outcome invalid(String message) {
        return Outcome.refused(Errors.INVALID_REQUEST, message);
    }

    DescribeClientQuotasResponseData matching(Quotas quotas) {
        List<EntryData> entries = new ArrayList<>();
        quotas.all().forEach((entity, limits) -> {
            Map<String, @Nullable String> names = QuotaNames.write(entity);
            if (matches(names)) {
                entries.add(entry(names, limits));
            }
        });
        return new DescribeClientQuotasResponseData().setEntries(entries);
    }

    private boolean matches(Map<String, @Nullable String> names) {
        return (!asked.strict() || names.size() == asked.components().size())
                && asked.components().stream()
                        .allMatch(part -> names.containsKey(part.entityType())
                                && (part.matchType() == DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED
                                        || Objects.equals(names.get(part.entityType()), part.match())));
    }

    private static EntryData entry(Map<String, @Nullable String> names, Map<QuotaType, Double> limits) {
        EntryData entry = new EntryData();
        names.forEach((type, name) ->
                entry.entity().add(new EntityData().setEntityType(type).setEntityName(name)));
        limits.forEach((type, limit) ->
                entry.values().add(new ValueData().setKey(type.key()).setValue(limit)));
        return entry;
    }
}
