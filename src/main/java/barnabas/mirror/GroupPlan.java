package barnabas.mirror;

import barnabas.config.ConfigDescriptions;
import barnabas.config.Settings;
import barnabas.metadata.CopiedGroupSettings;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.model.FeatureLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;

/** Compares the settings of a source's groups with those here, and decides on the changes (rule Y26). */
public final class GroupPlan {
    private final MetadataImage image;
    private final String mirror;
    private final Map<String, String> ownDefaults = new HashMap<>();
    private final Map<String, MirrorChange> changes = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();
    private final List<String> waitsFor = new ArrayList<>();

    /** @param node the node's configuration file, by broker key */
    public GroupPlan(
            MetadataImage image,
            String mirror,
            Map<String, String> node,
            SourceGroups groups,
            SourceGroupSettings settings) {
        this.image = image;
        this.mirror = mirror;
        ConfigDescriptions.group(Map.of(), node)
                .forEach(entry -> ownDefaults.put(entry.name(), Objects.requireNonNullElse(entry.value(), "")));
        waitsFor.addAll(settings.failures());
        for (SourceGroup group : groups.groups()) {
            GroupType type = groups.types().getOrDefault(group.name(), GroupType.CLASSIC);
            if (type == GroupType.STREAMS) {
                differences.add(
                        "the group " + group.name()
                                + " uses group.protocol=streams, which this cluster lacks: start its application with group.protocol=classic");
            }
            SourceSettings theirs = settings.byGroup().get(group.name());
            if (theirs != null) {
                follow(group.name(), type, theirs);
            } else if (settings.denied().contains(group.name())) {
                onDenied(group);
            }
        }
        new TreeMap<>(settings.byGroup()).forEach((group, theirs) -> {
            if (!groups.types().containsKey(group)
                    && !theirs.explicit().isEmpty()
                    && image.groupConfigs(group).isEmpty()) {
                differences.add("the settings of the group " + group
                        + " are not copied, because it has no offsets at the source");
            }
        });
    }

    /** By the names of the groups. */
    public Map<String, MirrorChange> changes() {
        return changes;
    }

    /** A sentence for each thing that will differ from the source after these changes. */
    public List<String> differences() {
        return differences;
    }

    /** A sentence for each group whose unknown settings a planned promotion waits for. */
    public List<String> waitsFor() {
        return waitsFor;
    }

    /** The settings of a queue decide which records it delivers. Those of a consumer group are only times. */
    private void onDenied(SourceGroup group) {
        String denied = "the settings of the group " + group.name()
                + " are not copied, because the source does not allow DESCRIBE_CONFIGS on it";
        if (group.isShareGroup() && image.groupConfigs(group.name()).isEmpty()) {
            waitsFor.add(denied + ": allow that, or set them here with `barnabas group config`");
        } else {
            differences.add(denied);
        }
    }

    private void follow(String group, GroupType type, SourceSettings theirs) {
        Map<String, String> wanted = new TreeMap<>();
        Map<String, String> applying = new TreeMap<>(theirs.values());
        applying.keySet().removeIf(key -> !theirs.explicit().contains(key) && !appliesTo(type, key));
        applying.forEach((key, value) -> {
            if (!ownDefaults.containsKey(key)) {
                if (theirs.explicit().contains(key)) {
                    differences.add(notCopied(key, value, group, "this cluster has no such setting"));
                }
            } else if (theirs.explicit().contains(key) || !value.equals(ownDefaults.get(key))) {
                wanted.put(key, value);
            }
        });
        CopiedGroupSettings here = CopiedGroupSettings.of(image, mirror, group, wanted);
        applying.forEach((key, value) -> {
            if (here.isOwn(key) && !value.equals(here.present().get(key))) {
                differences.add(notCopied(
                        key, value, group, "it is set to " + here.present().get(key) + " here"));
            }
        });
        if (image.featureLevel() < FeatureLevel.MIRROR_ACCOUNTS) {
            here.changes()
                    .forEach((key, value) ->
                            differences.add(notCopied(key, value, group, "that needs `barnabas cluster finalize`")));
        } else if (!here.changes().isEmpty()) {
            changes.put(group, new MirrorChange.CopyGroupSettings(mirror, group, wanted));
        }
    }

    /** The source describes the defaults of all kinds of groups for each group. */
    private static boolean appliesTo(GroupType type, String key) {
        return type == GroupType.SHARE
                ? Settings.isOfShareGroups(key)
                : type == GroupType.CONSUMER && key.startsWith("consumer.");
    }

    private static String notCopied(String key, @Nullable String value, String group, String reason) {
        return key + "=" + value + " of the group " + group + " is not copied, because " + reason;
    }
}
