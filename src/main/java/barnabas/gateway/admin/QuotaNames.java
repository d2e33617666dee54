package barnabas.gateway.admin;

import barnabas.access.IpAddresses;
import barnabas.model.Outcome;
import barnabas.quota.QuotaEntity;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** Translates between quota entities and their form in the protocol, where a null name means the default. */
final class QuotaNames {
    /** Names of hosts are not looked up, because that can take long and its result can change. */
    private static final Pattern ADDRESS =
            Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    private QuotaNames() {}

    static Map<String, Optional<String>> byType(List<EntityData> entity) {
        Map<String, Optional<String>> names = new HashMap<>();
        entity.forEach(part -> names.put(part.entityType(), Optional.ofNullable(part.entityName())));
        return names;
    }

    static Outcome validate(List<EntityData> entity) {
        if (byType(entity).size() < entity.size()) {
            return invalid("The entity has two parts of one type.");
        }
        for (EntityData part : entity) {
            String name = part.entityName();
            if (!ClientQuotaEntity.isValidEntityType(part.entityType())) {
                return invalid("There are no quotas for entities of the type " + part.entityType() + ".");
            }
            if (name != null && name.isEmpty()) {
                return invalid("The name of the " + part.entityType() + " is empty.");
            }
            if (part.entityType().equals(ClientQuotaEntity.IP) && name != null && address(name) == null) {
                return invalid("'" + name + "' is no IP address.");
            }
        }
        return Outcome.DONE;
    }

    private static Outcome invalid(String message) {
        return Outcome.refused(Errors.INVALID_REQUEST, message);
    }

    private static @Nullable String address(String text) {
        InetAddress address = ADDRESS.matcher(text).matches() ? IpAddresses.parse(text) : null;
        return address == null ? null : address.getHostAddress();
    }

    /** Reads a valid entity. Addresses get the form that connections have. */
    static QuotaEntity read(List<EntityData> entity) {
        Map<String, Optional<String>> names = byType(entity);
        String ip = name(names, ClientQuotaEntity.IP);
        return new QuotaEntity(
                name(names, ClientQuotaEntity.USER),
                name(names, ClientQuotaEntity.CLIENT_ID),
                ip == null || ip.equals(QuotaEntity.DEFAULT) ? ip : address(ip));
    }

    private static @Nullable String name(Map<String, Optional<String>> names, String type) {
        Optional<String> name = names.get(type);
        return name == null ? null : name.orElse(QuotaEntity.DEFAULT);
    }

    /** The names by type, as the protocol has them. */
    static Map<String, @Nullable String> write(QuotaEntity entity) {
        Map<String, @Nullable String> names = new LinkedHashMap<>();
        put(names, ClientQuotaEntity.USER, entity.user());
        put(names, ClientQuotaEntity.CLIENT_ID, entity.clientId());
        put(names, ClientQuotaEntity.IP, entity.ip());
        return names;
    }

    private static void put(Map<String, @Nullable String> names, String type, @Nullable String name) {
        if (name != null) {
            names.put(type, name.equals(QuotaEntity.DEFAULT) ? null : name);
        }
    }
}
