package barnabas.gateway;

import barnabas.model.FeatureLevel;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers ApiVersions with the APIs and features of this broker. If the request itself has an unknown version, the
 * client learns which versions of ApiVersions it may use (KIP-511).
 */
final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {
    /** Since this version, requests name the client's software. */
    private static final short SOFTWARE_SINCE = 3;
    /** Since this version, clients accept features whose lowest level is 0. Java clients before 3.9 refuse the response. */
    private static final short LEVEL_ZERO_SINCE = 4;
    /** The names and versions that KIP-511 allows. */
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private static final int SOFTWARE_MAX = 256;

    private static final String GROUP_VERSION = "group.version";
    private static final short CONSUMER_GROUPS = 1;

    private static final String TRANSACTION_VERSION = "transaction.version";

    private static final String METADATA_VERSION = "metadata.version";
    /**
     * The level of Apache Kafka 4.0. Tools conclude from it what a cluster can do. Nothing in Barnabas depends on it.
     */
    private static final short KAFKA_4_0 = 25;

    private final ServedApis served;
    private final Supplier<Features> features;

    ApiVersionsHandler(ServedApis served, Supplier<Features> features) {
        this.served = served;
        this.features = features;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.API_VERSIONS;
    }

    @Override
    public void handle(ApiRequest<ApiVersionsRequestData> request, Reply<ApiVersionsResponseData> reply) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        ServedApis.Range range = served.range(ApiKeys.API_VERSIONS);
        if (range != null && !range.serves(request.version())) {
            ApiVersionCollection own = new ApiVersionCollection(1);
            own.add(new ApiVersion()
                    .setApiKey(ApiKeys.API_VERSIONS.id)
                    .setMinVersion(range.advertisedMin())
                    .setMaxVersion(range.max()));
            response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()).setApiKeys(own);
        } else if (request.version() >= SOFTWARE_SINCE && !hasValidSoftware(request.body())) {
            response.setErrorCode(Errors.INVALID_REQUEST.code());
        } else {
            Features now = features.get();
            response.setApiKeys(served.advertised(now));
            addFeatures(response, now);
            if (request.version() < LEVEL_ZERO_SINCE) {
                removeLevelZero(response);
            }
        }
        reply.send(response);
    }

    /** Admin tools check these features before they use the new consumer groups (KIP-848, KIP-584). */
    private static void addFeatures(ApiVersionsResponseData response, Features now) {
        int level = now.level();
        addFeature(response, GROUP_VERSION, CONSUMER_GROUPS, CONSUMER_GROUPS, CONSUMER_GROUPS);
        addFeature(response, METADATA_VERSION, KAFKA_4_0, KAFKA_4_0, KAFKA_4_0);
        addFeature(response, TRANSACTION_VERSION, 0, Features.NEWEST_TRANSACTIONS, now.transactionVersion());
        addFeature(response, Features.SHARE_VERSION, 0, Features.NEWEST_SHARE_VERSION, now.shareVersion());
        addFeature(response, FeatureLevel.NAME, FeatureLevel.FIRST, FeatureLevel.NEWEST, level);
        // Clients keep the features with the highest epoch that they have seen (rule X1). The level never decreases,
        // and the finalized features change only with it, so it is the epoch.
        response.setFinalizedFeaturesEpoch(level);
    }

    private static void addFeature(ApiVersionsResponseData response, String name, int min, int max, int finalized) {
        response.supportedFeatures()
                .add(new SupportedFeatureKey()
                        .setName(name)
                        .setMinVersion((short) min)
                        .setMaxVersion((short) max));
        response.finalizedFeatures()
                .add(new FinalizedFeatureKey()
                        .setName(name)
                        .setMinVersionLevel((short) finalized)
                        .setMaxVersionLevel((short) finalized));
    }

    private static void removeLevelZero(ApiVersionsResponseData response) {
        response.supportedFeatures().removeIf(feature -> feature.minVersion() == 0);
        response.finalizedFeatures().removeIf(feature -> feature.minVersionLevel() == 0);
    }

    private static boolean hasValidSoftware(ApiVersionsRequestData body) {
        return isValidSoftwareField(body.clientSoftwareName()) && isValidSoftwareField(body.clientSoftwareVersion());
    }

    private static boolean isValidSoftwareField(String name) {
        return name.length() <= SOFTWARE_MAX && SOFTWARE.matcher(name).matches();
    }
}
