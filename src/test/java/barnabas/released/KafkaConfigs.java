package barnabas.released;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a topic, a broker and a group, as Kafka's tools see it: {@code topic retention.ms=604800000} can
 * be set, {@code broker node.id} can only be read.
 */
record KafkaConfigs(Admin admin, Map<String, String> resources, Set<String> lines) {
    /** @param resources names by type */
    static KafkaConfigs of(Admin admin, Map<String, String> resources) throws Exception {
        KafkaConfigs configs = new KafkaConfigs(admin, resources, new TreeSet<>());
        for (String type : resources.keySet()) {
            ConfigResource resource = configs.resource(type);
            Config described =
                    admin.describeConfigs(List.of(resource)).all().get().get(resource);
            for (ConfigEntry entry : described.entries()) {
                String value = entry.isReadOnly() ? "" : "=" + entry.value();
                configs.lines.add(type + " " + entry.name() + value);
            }
        }
        return configs;
    }

    private ConfigResource resource(String type) {
        return new ConfigResource(
                ConfigResource.Type.valueOf(type.toUpperCase(Locale.ROOT)), resources.getOrDefault(type, ""));
    }

    @Nullable String fault(String line) {
        String[] parts = line.split("[ =]", 3);
        String name = parts[0] + " " + parts[1];
        if (lines.stream().noneMatch(now -> now.equals(name) || now.startsWith(name + "="))) {
            return "it is no longer described";
        }
        if (parts.length < 3) {
            return null;
        }
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(parts[1], parts[2]), AlterConfigOp.OpType.SET);
        // The settings of the balancer are described for each broker, but can only be set for all.
        ConfigResource resource = parts[1].startsWith("barnabas.balance.")
                ? new ConfigResource(ConfigResource.Type.BROKER, "")
                : resource(parts[0]);
        try {
            admin.incrementalAlterConfigs(Map.of(resource, List.of(set)), new AlterConfigsOptions().validateOnly(true))
                    .all()
                    .get();
            return null;
        } catch (ExecutionException refused) {
            return "it is refused now: " + refused.getCause().getMessage();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
