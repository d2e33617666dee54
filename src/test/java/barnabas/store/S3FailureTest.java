package barnabas.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.exception.SdkClientException;

class S3FailureTest {
    private static RuntimeException noConnection() {
        return SdkClientException.create("", new ConnectException("refused"));
    }

    private static StoreLocation.Bucket bucket(String name) {
        return new StoreLocation.Bucket(name, "", null, "eu-west-1", true, null, null, null, null);
    }

    @Test
    void aProxyInTheEnvironmentIsNamedAsUnusedWithoutItsValue() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://user:hush@proxy.test");

        assertThat(S3Failure.withoutResponse(noConnection(), bucket("records"), environment)
                        .reason())
                .contains("set tiering.s3.proxy", "HTTPS_PROXY is not used")
                .doesNotContain("hush");
    }

    @Test
    void aDirectoryBucketIsNamedAsALimit() {
        assertThat(S3Failure.of(noConnection(), bucket("records--euw1-az1--x-s3"), "s3:PutObject")
                        .reason())
                .startsWith("directory buckets (S3 Express One Zone) are not supported");
    }
}
