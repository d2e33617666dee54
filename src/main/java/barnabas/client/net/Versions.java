package barnabas.client.net;

import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;

/** The API versions that a broker supports, and the features that its cluster has finalized. */
final class Versions {
    private final Map<Short, ApiVersion> byKey;
    private final Map<String, Short> finalized;

    Versions(ApiVersionsResponseData response) {
        byKey = response.apiKeys().stream()
                .collect(Collectors.toUnmodifiableMap(ApiVersion::apiKey, version -> version, (one, other) -> one));
        finalized = response.finalizedFeatures().stream()
                .collect(Collectors.toUnmodifiableMap(
                        FinalizedFeatureKey::name, FinalizedFeatureKey::maxVersionLevel, (one, other) -> one));
    }

    /** The version of a feature that the cluster has finalized (KIP-584), or 0. */
    int finalizedVersion(String feature) {
        return finalized.getOrDefault(feature, (short) 0);
    }

    /** The newest version that both sides support, or empty. */
    OptionalInt highestCommon(ApiKeys api, int versionMax) {
        ApiVersion theirs = byKey.get(api.id);
        if (theirs == null) {
            return OptionalInt.empty();
        }
        int version = Math.min(theirs.maxVersion(), Math.min(versionMax, api.latestVersion()));
        return version < Math.max(theirs.minVersion(), api.oldestVersion())
                ? OptionalInt.empty()
                : OptionalInt.of(version);
    }
}
