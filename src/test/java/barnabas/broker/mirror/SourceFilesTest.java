package barnabas.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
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
}
