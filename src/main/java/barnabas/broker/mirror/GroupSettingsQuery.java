package barnabas.broker.mirror;

import barnabas.mirror.SourceGroup;
import barnabas.mirror.SourceGroupSettings;
import barnabas.mirror.SourceGroups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Asks a source for the settings of its groups (rule Y26). Used for one query. */
final class GroupSettingsQuery {
    private final Admin admin;
    private final SourceGroupSettings found = new SourceGroupSettings(
            new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet(), Collections.synchronizedList(new ArrayList<>()));

    GroupSettingsQuery(Admin admin) {
        this.admin = admin;
    }

    /**
     * No setting applies to a classic group, and Apache Kafka 3 logs an error for each such question. So that is asked only about
     * those of which the source says that they have settings.
     */
    CompletionStage<SourceGroupSettings> run(SourceGroups groups) {
        return configuredGroups().thenCompose(configured -> {
            Set<String> names = new HashSet<>(configured);
            names.removeAll(groups.types().keySet());
            groups.groups().stream()
                    .map(SourceGroup::name)
                    .filter(name -> configured.contains(name) || groups.types().get(name) != GroupType.CLASSIC)
                    .forEach(names::add);
            List<CompletionStage<Boolean>> read = new ArrayList<>();
            admin.describeConfigs(names.stream()
                            .map(name -> new ConfigResource(ConfigResource.Type.GROUP, name))
                            .toList())
                    .values()
                    .forEach((group, config) -> read.add(config.toCompletionStage()
                            .handle((settings, failure) -> add(group.name(), settings, failure))));
            return Stages.all(read).thenApply(done -> found);
        });
    }

    /** Empty if the source is older than Apache Kafka 4.1, or does not allow DESCRIBE_CONFIGS on its cluster. */
    private CompletionStage<Set<String>> configuredGroups() {
        return admin.listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                .all()
                .toCompletionStage()
                .thenApply(all -> all.stream().map(ConfigResource::name).collect(Collectors.toSet()))
                .exceptionallyCompose(failure -> switch (Stages.cause(failure)) {
                    case AuthorizationException _, UnsupportedVersionException _ ->
                        CompletableFuture.completedFuture(Set.of());
                    default -> CompletableFuture.failedFuture(failure);
                });
    }

    private boolean add(String group, @Nullable Config config, @Nullable Throwable failure) {
        if (config != null) {
            found.byGroup().put(group, SourceAdmin.settings(config, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG));
            return true;
        }
        return switch (Stages.cause(Objects.requireNonNull(failure))) {
            case AuthorizationException _ -> found.denied().add(group);
            case InvalidRequestException _ -> false; // groups have no settings there
            case Throwable other ->
                found.failures()
                        .add("the source does not return the settings of the group " + group + ": "
                                + other.getMessage());
        };
    }
}
