package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.input.Saved;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClientSettingsTest {
    @TempDir
    private Path folder;

    private Map<String, String> settings(Saved way, String text) throws IOException {
        return ClientSettings.of(ClientSettings.read(way.write(folder.resolve("client.properties"), text)), Map.of());
    }

    @ParameterizedTest
    @EnumSource
    void theFirstSettingOfAFileCounts(Saved way) throws IOException {
        assertThat(settings(way, "security.protocol=SSL\nclient.id=bär\n"))
                .isEqualTo(Map.of("security.protocol", "SSL", "client.id", "bär"));
    }

    @Test
    void whatOnlyConcernsAnApplicationIsSkipped() throws IOException {
        assertThat(settings(
                        Saved.CLEAN, "enable.auto.commit=true\ntransactional.id=t\nvalue.serializer=my.Avro\nacks=1\n"))
                .containsOnlyKeys("acks");
    }

    @Test
    void theLoginOfLibrdkafkaIsUnderstood() throws IOException {
        Map<String, String> read = settings(
                Saved.CLEAN,
                "security.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\nsasl.username=kim\nsasl.password=a\"b\\\\c\n");
        var entry = JaasContext.loadClientContext(
                        new ConfigDef().withClientSaslSupport().parse(read))
                .configurationEntries()
                .get(0);
        assertThat(read).containsEntry("security.protocol", "SASL_SSL").containsEntry("sasl.mechanism", "PLAIN");
        assertThat(entry.getLoginModuleName()).endsWith("PlainLoginModule");
        assertThat(entry.getOptions()).isEqualTo(Map.of("username", "kim", "password", "a\"b\\c"));
    }

    @Test
    void providersGiveTheirValues() throws IOException {
        Path secrets = Files.writeString(folder.resolve("secrets"), "id=billing\n");
        assertThat(settings(
                        Saved.CLEAN,
                        "config.providers=file\nconfig.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider\nclient.id=${file:"
                                + secrets + ":id}\n"))
                .isEqualTo(Map.of("client.id", "billing"));
    }
}
