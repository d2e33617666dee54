package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.model.Secret;
import barnabas.store.StoreLocation;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule U26. */
class TieringReaderTest {
    private static final Map<String, String> KEYS =
            Map.of("BARNABAS_TIERING_S3_ACCESS_KEY", "id", "BARNABAS_TIERING_S3_SECRET_KEY", "hush\n");

    private static StoreLocation.Bucket read(String setting) {
        return (StoreLocation.Bucket) NodeConfig.of(
                        ConfigFactory.parseString("barnabas.tiering { store = \"s3://records\", " + setting + " }"),
                        KEYS)
                .tiering()
                .store();
    }

    @ParameterizedTest
    @CsvSource({"s3://records, ''", "s3://records/, ''", "s3://records/eu/prod, eu/prod/", "s3://records/prod/, prod/"})
    void aPrefixIsAFolderWithOrWithoutItsSlash(String store, String prefix) {
        assertThat(read("store = \"" + store + "\"").prefix()).isEqualTo(prefix);
    }

    @Test
    void onlyASettingChoosesTheChainOfCredentials() {
        assertThat(read("").keys()).isEqualTo(new StoreLocation.AccessKeys(new Secret("id"), new Secret("hush"), null));
        assertThat(read("s3.credentials = aws").keys()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "store, shared/barnabas, not an absolute path",
        "store, https://s3.test/records, belongs in tiering.s3.endpoint",
        "store, s3://id:hush@records, s3://BUCKET/PREFIX",
        "store, s3://records/a/../b, s3://BUCKET/PREFIX",
        "s3.endpoint, s3.test:9000, https://HOST:PORT",
        "s3.endpoint, https://id:hush@s3.test, https://HOST:PORT",
        "s3.proxy, http://id:hush@proxy.test, https://HOST:PORT",
        "s3.encryption, AES256, sse-s3",
        "s3.kms-key, key-1, needs tiering.s3.encryption",
        "s3.region, EU (Ireland), such as eu-west-1",
        "s3.ca, /no/such/ca.pem, /no/such/ca.pem",
        "s3.secret-key, '', BARNABAS_TIERING_S3_SECRET_KEY"
    })
    void aMistakeNamesItsSettingAndNoSecret(String name, String value, String advice) {
        assertThatThrownBy(() -> read(name + " = \"" + value + "\""))
                .hasMessageContainingAll("tiering." + name, advice)
                .hasMessageNotContaining("hush");
    }

    @Test
    void theEncryptionTheProxyAndTheTokenReachTheBucket() {
        StoreLocation.Bucket bucket = read(
                "s3 { encryption = sse-kms, kms-key = key-1, proxy = \"http://proxy.test:3128/\", session-token = t }");

        assertThat(bucket.encryption()).isEqualTo(new StoreLocation.Encryption("aws:kms", "key-1"));
        assertThat(bucket.proxy()).hasToString("http://proxy.test:3128");
        assertThat(bucket.keys().sessionToken()).isEqualTo(new Secret("t"));
    }

    @Test
    void aPasswordInTheUrlOfAVariableIsNotPrinted() {
        assertThatThrownBy(() ->
                        NodeConfig.of(ConfigFactory.empty(), Map.of("BARNABAS_TIERING_STORE", "s3://id:hush@records")))
                .hasMessageContaining("BARNABAS_TIERING_STORE")
                .hasMessageNotContaining("hush");
    }
}
