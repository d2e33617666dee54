package barnabas.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule Y22. In these files, a semicolon stands for the end of a line. */
class SourceFilesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bootstrap.servers=kim:hunter2@old:9092                                    | bootstrap.servers",
                "bootstrap.servers=old:9092\\;sasl.password=hunter2                         | bootstrap.servers",
                "bootstrap.servers=old:9092;security.protocol=SASL_SSL\\;sasl.password=hunter2 | security.protocol",
                "bootstrap.servers=old:9092;request.timeout.ms=9\\;sasl.password=hunter2    | request.timeout.ms",
                "bootstrap.servers=old:9092;ssl.ca.location=ca.pem\\;sasl.password=hunter2  | ssl.ca.location",
                "bootstrap.servers=old:9092;security.protocol=SSL;ssl.truststore.location=t.jks\\;ssl.truststore.password=hunter2 | ssl.truststore.location",
                "bootstrap.servers=old:9092;security.protocol=SASL_SSL;sasl.mechanism=PLAIN\\;sasl.password=hunter2 | sasl.mechanism"
            })
    void anErrorNamesTheSettingAndHasNoTextOfTheFile(String lines, String setting, @TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("old.properties"), lines.replace(';', '\n'));

        assertThat(new SourceFiles(folder, 1 << 20).read("old"))
                .isInstanceOf(Source.Unusable.class)
                .asString()
                .contains(setting)
                .doesNotContainIgnoringCase("hunter2");
    }

    @Test
    void theTlsSettingsOfLibrdkafkaWork(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        certificates.key("ca", "IP:127.0.0.1");
        Path trusted = Files.createDirectory(folder.resolve("trusted"));
        Files.copy(certificates.pem("ca"), trusted.resolve("3513523f.0"));
        Files.writeString(
                folder.resolve("old.properties"),
                "bootstrap.servers=old:9092\nsecurity.protocol=ssl\nssl.endpoint.identification.algorithm=none\nssl.ca.location="
                        + trusted);

        Source.Usable source = (Source.Usable) new SourceFiles(folder, 1 << 20).read("old");

        assertThat(source.settings().get("ssl.truststore.certificates"))
                .isEqualToNormalizingNewlines(Files.readString(certificates.pem("ca")));
        assertThat(source.connection()
                        .security()
                        .tls()
                        .engine("old", 9092)
                        .getSSLParameters()
                        .getEndpointIdentificationAlgorithm())
                .isNullOrEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sasl.mechanism=AWS_MSK_IAM;sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler | sasl.mechanism",
                "sasl.mechanism=OAUTHBEARER;sasl.jaas.config=x;sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler | sasl.login.callback.handler.class",
                "sasl.mechanisms=OAUTHBEARER;sasl.oauthbearer.config=principal=admin | sasl.oauthbearer.token.endpoint.url",
                "sasl.kerberos.service.name=kafka | sasl.mechanism"
            })
    void aLoginThatWeLackIsRefusedWithThoseThatWeHave(String lines, String setting, @TempDir Path folder)
            throws Exception {
        Files.writeString(
                folder.resolve("old.properties"),
                ("bootstrap.servers=old:9092;security.protocol=SASL_SSL;" + lines).replace(';', '\n'));

        assertThat(new SourceFiles(folder, 1 << 20).read("old"))
                .asString()
                .contains(setting, "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER");
    }
}
