package barnabas.cli.cluster;

import barnabas.cli.common.MissingAcl;
import barnabas.config.BalanceRows;
import barnabas.config.Setting;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** The cluster's lists of the brokers that are draining, and of those that are not to lead (rule W9). */
record DrainLists(Set<Integer> draining, Set<Integer> noLeaders) {
    private static final ConfigResource CLUSTER = new ConfigResource(ConfigResource.Type.BROKER, "");

    static DrainLists read(Admin admin) throws InterruptedException, ExecutionException {
        Config configs = result(admin.describeConfigs(List.of(CLUSTER)).all())
                .values()
                .iterator()
                .next();
        return new DrainLists(brokers(configs, BalanceRows.DRAINING), brokers(configs, BalanceRows.NO_LEADERS));
    }

    private static Set<Integer> brokers(Config configs, Setting<?> list) {
        ConfigEntry entry = configs.get(list.requiredBrokerName());
        return entry == null || entry.value() == null || entry.value().isEmpty()
                ? Set.of()
                : Arrays.stream(entry.value().split(",")).map(Integer::valueOf).collect(Collectors.toSet());
    }

    /** The controller appends and subtracts, so two operators do not overwrite each other's changes. */
    static void change(Admin admin, OpType type, int broker, Setting<?>... lists)
            throws InterruptedException, ExecutionException {
        List<AlterConfigOp> changes = Arrays.stream(lists)
                .map(list -> new AlterConfigOp(new ConfigEntry(list.requiredBrokerName(), "" + broker), type))
                .toList();
        result(admin.incrementalAlterConfigs(Map.of(CLUSTER, changes)).all());
    }

    private static <T> T result(KafkaFuture<T> request) throws InterruptedException, ExecutionException {
        try {
            return request.get();
        } catch (ExecutionException failure) {
            throw new MissingAcl.Needs("alter_configs", failure);
        }
    }

    boolean mayLead(int broker) {
        return !draining.contains(broker) && !noLeaders.contains(broker);
    }
}
