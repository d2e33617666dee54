package barnabas.metadata;

import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which settings of a group a mirror may change (rule Y26): those that are not set here, and those that it has set itself.
 *
 * @param present what is set for the group here
 * @param copied what the mirror has set before
 * @param wanted what it wants to set now
 */
public record CopiedGroupSettings(Map<String, String> present, Map<String, String> copied, Map<String, String> wanted) {
    public static CopiedGroupSettings of(MetadataImage image, String mirror, String group, Map<String, String> wanted) {
        return new CopiedGroupSettings(
                image.groupConfigs(group), image.account(mirror).settingsOf(group), wanted);
    }

    /** Whether somebody else has set this key here. */
    public boolean isOwn(String key) {
        String value = present.get(key);
        return value != null && !value.equals(copied.get(key));
    }

    /** A null value removes a setting. */
    public SortedMap<String, @Nullable String> changes() {
        SortedMap<String, @Nullable String> changes = new TreeMap<>();
        Stream.concat(copied.keySet().stream(), wanted.keySet().stream())
                .filter(key -> !isOwn(key) && !Objects.equals(wanted.get(key), present.get(key)))
                .forEach(key -> changes.put(key, wanted.get(key)));
        return changes;
    }
}
