package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.input.Saved;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Passwords, settings and lines as people save them. */
class SavedInputTest {
    @TempDir
    private Path folder;

    private static String password(byte[] input) throws IOException {
        return Passwords.read(
                new Terminal(new ByteArrayInputStream(input), OutputStream.nullOutputStream(), System.err, ""));
    }

    private Map<String, String> settings(Saved way, String text) throws IOException {
        return ClientSettings.of(ClientSettings.read(way.write(folder.resolve("client.properties"), text)), Map.of());
    }

    @ParameterizedTest
    @EnumSource
    void aPasswordIsTheOneThatTheUserTypes(Saved way) throws IOException {
        assertThat(password(way.bytes("correct 上 horse\nmore\n"))).isEqualTo("correct 上 horse");
    }

    @Test
    void aPasswordInLatin1IsRefusedWithThePlace() {
        assertThatThrownBy(() -> password("correct bär\n".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageContaining("0xe4 at line 1, column 10");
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

    @Test
    void produceSaysOnceHowToDropCarriageReturns() {
        var err = new ByteArrayOutputStream();
        SavedLines lines = new SavedLines(new PrintStream(err, true, StandardCharsets.UTF_8));
        Stream.of("one", "two\r", "three\r").forEach(line -> lines.look(line.getBytes(StandardCharsets.UTF_8)));
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .singleElement()
                .asString()
                .contains("tr -d '\\r'");
    }

    @Test
    void kafkasSpellingsAreUnderstood() {
        assertThat(BootstrapAddress.parse("PLAINTEXT://log:9092")).containsExactly(new BootstrapAddress("log", 9092));
        assertThat(new AclOptions.OperationConverter().convert("DescribeConfigs"))
                .isEqualTo(AclOperation.DESCRIBE_CONFIGS);
        assertThat(Stream.of("100KB", "100kb", "1mib").map(new QuotaOptions.Bytes()::convert))
                .containsExactly(100_000.0, 100_000.0, 1_048_576.0);
    }

    @Test
    void anAclCannotHaveTheOperationOfAFilter() {
        assertThat(CommandRun.of("acl create --user kim --cluster --operation any")
                        .err())
                .contains("'any' is none of [all, read")
                .doesNotContain("unknown");
    }

    @Test
    void certificatesThatCannotAllBeMadeLeaveNothingBehind() {
        Path certs = folder.resolve("certs");
        CommandRun run = CommandRun.of("certs --out " + certs + " --brokers 999.1.1.1");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(certs).doesNotExist();
    }

    @Test
    void whatWasNotCheckedIsNeitherOkNorAProblem() {
        DoctorReport report = new DoctorReport();
        report.unchecked("security", "no management port");
        assertThat(report.text()).startsWith("?    security: not checked").contains("1 check could not be made");
        assertThat(report.isWell()).isTrue();
    }
}
