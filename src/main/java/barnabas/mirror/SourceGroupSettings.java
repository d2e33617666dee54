package barnabas.mirror;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the source has said about the settings of its groups.
 *
 * @param denied the groups on which it does not allow DESCRIBE_CONFIGS
 * @param failures a sentence for each further group whose settings it has not returned
 */
public record SourceGroupSettings(Map<String, SourceSettings> byGroup, Set<String> denied, List<String> failures) {}
