package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.config.Setting;
import barnabas.config.Settings;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.SecurityWarnings;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoubtfulTimesTest {
    private static NodeConfig of(String text, Map<String, String> environment) {
        return NodeConfig.of(ConfigFactory.parseString("barnabas {\n" + text + "\n}"), environment);
    }

    private static List<String> warnings(String text) {
        return SecurityWarnings.of(of(text, Map.of()), Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.retention-age", "groups.offsets-retention"})
    void aRetentionBelowAMinuteNeedsAUnit(String setting) {
        assertThatThrownBy(() -> warnings(setting + " = 168"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("'barnabas." + setting + "' (String: 2)", "168 milliseconds", "168h");
        assertThatThrownBy(() -> of(setting + " = ${HOURS}", Map.of("HOURS", "168")))
                .hasMessageContainingAll("environment variable HOURS", "168h");
        assertThatThrownBy(() -> warnings(setting + " = 0")).hasMessageContaining("has no unit");
        assertThatThrownBy(() -> warnings(setting + " = 59999")).hasMessageContaining("has no unit");
        assertThat(warnings(setting + " = 60000")).singleElement().asString().contains("60000 milliseconds");
        assertThat(warnings(setting + " = 168ms")).isEmpty();
    }

    @Test
    void everyTimeWithoutAUnitGetsAWarning() {
        List<Setting<?>> times = Settings.ofFile()
                .filter(setting -> setting.byDefault() instanceof Duration time && !time.isZero())
                .toList();

        assertThat(times).isNotEmpty().allSatisfy(setting -> {
            long ms = ((Duration) setting.byDefault()).toMillis();
            assertThat(warnings(setting.name() + " = " + ms))
                    .singleElement()
                    .asString()
                    .startsWith(
                            "barnabas." + setting.name() + " (String: 2) has no unit, so it means " + ms + " milli");
        });
    }

    @Test
    void aWarningNamesTheEnvironmentVariable() {
        NodeConfig config = of("", Map.of("BARNABAS_SECURITY_SESSION_MAX", "168"));

        assertThat(SecurityWarnings.of(config, Instant.EPOCH))
                .singleElement()
                .asString()
                .contains("BARNABAS_SECURITY_SESSION_MAX", "168 milliseconds", "168h");
    }

    @ParameterizedTest
    @CsvSource({
        "limits.idle-timeout = -5s,    no time at all",
        "connections.max.idle.ms = -1, no time at all",
        "log.segment-age = -1,         the default",
        "security.session-max = -1,    no limit",
        "log.retention-age = -1h,      no limit"
    })
    void aNegativeTimeGetsAWarningWithItsMeaning(String line, String meaning) {
        assertThat(warnings(line)).singleElement().asString().contains("is negative and means " + meaning, "168h");
    }

    @Test
    void everyNegativeRetentionKeepsRecordsForEver() {
        assertThat(BrokerKeys.of(of("log.retention.hours = -2", Map.of()))).containsEntry("log.retention.ms", "-1");
    }

    /** A negative limit would be shorter than every token's validity, and such a session would never end. */
    @Test
    void aNegativeLimitOfSessionsIsNoLimit() {
        assertThat(of("security.session-max = -1", Map.of()).security().sessionMax())
                .isZero();
    }

    @Test
    void aNegativeRetentionOfOffsetsIsRefused() {
        assertThatThrownBy(() -> warnings("offsets.retention.minutes = -1"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("would delete the offsets");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log.retention-age = -1", "log.retention.ms = 168", "groups.initial-delay = 0"})
    void aTimeWithOnlyOneMeaningGetsNoWarning(String line) {
        assertThat(warnings(line)).isEmpty();
    }
}
