package barnabas.store;

import java.time.Duration;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sets up the AWS SDK (rules U25, U26). */
final class S3Clients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private S3Clients() {}

    /** Takes a second, because it loads thousands of classes. */
    static S3Client create(StoreLocation.Bucket bucket) {
        ClientOverrideConfiguration.Builder overrides =
                ClientOverrideConfiguration.builder().retryStrategy(AwsRetryStrategy.doNotRetry());
        S3ClientBuilder client = S3Client.builder()
                .httpClientBuilder(new StallWatchingClient.Factory(http(bucket)))
                .region(Region.of(bucket.region()))
                // The environment could choose the mode "auto", which asks the machine's metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                // Many servers other than Amazon's refuse the SDK's checksums and chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        if (bucket.endpoint() != null) {
            client.endpointOverride(bucket.endpoint()).forcePathStyle(bucket.pathStyle());
        }
        StoreLocation.AccessKeys keys = bucket.keys();
        if (keys == null) {
            passOnRegion(bucket.region());
            client.credentialsProvider(DefaultCredentialsProvider.builder().build());
        } else {
            client.credentialsProvider(StaticCredentialsProvider.create(credentials(keys)));
            overrides.defaultProfileFile(ProfileFile.aggregator().build()); // in place of the files in ~/.aws
        }
        return client.overrideConfiguration(overrides.build()).build();
    }

    /**
     * The chain builds its own client for roles, which takes no region from ours. Without one, it would ask the
     * machine's metadata service, which pods often cannot reach.
     */
    private static void passOnRegion(String region) {
        if (SdkSystemSetting.AWS_REGION.getStringValue().isEmpty()) {
            System.setProperty(SdkSystemSetting.AWS_REGION.property(), region);
        }
    }

    private static AwsCredentials credentials(StoreLocation.AccessKeys keys) {
        String id = keys.accessKey().value();
        String secret = keys.secretKey().value();
        return keys.sessionToken() == null
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, keys.sessionToken().value());
    }

    private static Apache5HttpClient.Builder http(StoreLocation.Bucket bucket) {
        // As everywhere in Java, the environment names no proxy.
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder().useEnvironmentVariableValues(false);
        if (bucket.proxy() != null) {
            proxy.useSystemPropertyValues(false).endpoint(bucket.proxy());
        }
        Apache5HttpClient.Builder http = Apache5HttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(StallTimeout.MAX.multipliedBy(2)) // the timeouts of StallWatchingClient come first
                .proxyConfiguration(proxy.build());
        TrustManager authorities = bucket.authorities();
        return authorities == null ? http : http.tlsTrustManagersProvider(() -> new TrustManager[] {authorities});
    }
}
