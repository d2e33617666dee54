package barnabas.management.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DoctorReportTest {
    private final DoctorReport findings = new DoctorReport();

    @Test
    void aWarningAboutASettingKeepsItsPlaceInTheFile() {
        findings.checkSecurity(new ObjectMapper()
                .valueToTree(
                        Map.of("warnings", List.of("barnabas.log.segment-age (node.conf: 3) has no unit: add one"))));

        assertThat(findings.text())
                .contains("BAD  configuration: barnabas.log.segment-age (node.conf: 3) has no unit\n     -> add one\n");
    }

    @Test
    void aNearlyFullDiskIsAProblem() {
        findings.checkDisk("disk of broker 1", "/data", 100L << 30, 50L << 30);
        findings.checkDisk("disk of broker 2", "/data", -1, -1);
        assertThat(findings.isHealthy()).isTrue();

        findings.checkDisk("disk of broker 3", "/data", 100L << 30, 5L << 30);
        assertThat(findings.text()).contains("BAD  disk of broker 3: /data has 5.0 of 100.0 GiB free");
    }

    @Test
    void aClockThatIsCertainlyWrongIsAProblem() {
        findings.checkClocks(
                new Clocks(Map.of(1, new Clocks.Skew(-3.4, 12), 2, new Clocks.Skew(1500, 600)), Map.of()),
                "this machine's");
        assertThat(findings.isHealthy()).isTrue();
        assertThat(findings.text())
                .contains("ok   clock of broker 1: 0.003 s behind this machine's, give or take 0.012 s\n");

        findings.checkClocks(new Clocks(Map.of(3, new Clocks.Skew(-1500, 400)), Map.of()), "this machine's");
        assertThat(findings.text())
                .contains("BAD  clock of broker 3: 1.500 s behind this machine's, give or take 0.400 s\n")
                .contains("NTP");
    }

    @Test
    void aBrokerThatHasPausedDeletionByAgeIsReportedWithTheReason() {
        findings.checkClocks(new Clocks(Map.of(), Map.of(2, "its clock has jumped")), "this machine's");

        assertThat(findings.text())
                .contains("BAD  deletion by age on broker 2: paused")
                .contains("its clock has jumped");
    }

    @Test
    void aBrokerThatDoesNotServeYetIsReportedWithWhatItWaitsFor() throws Exception {
        findings.checkStartup(new ObjectMapper().readTree("{\"self\":2,\"waitsFor\":null}"));
        assertThat(findings.isHealthy()).isTrue();
        findings.checkStartup(
                new ObjectMapper()
                        .readTree(
                                "{\"self\":2,\"waitsFor\":\"waits for a majority of the 3 seeds: log-1:8558 refuses connections\"}"));
        assertThat(findings.text())
                .contains(
                        "broker 2 does not serve yet: it waits for a majority of the 3 seeds: log-1:8558 refuses connections");
    }

    @Test
    void whatWasNotCheckedIsNeitherOkNorAProblem() {
        DoctorReport report = new DoctorReport();
        report.addUnchecked("security", "no management port");
        assertThat(report.text()).startsWith("?    security: not checked").contains("1 check could not be made");
        assertThat(report.isHealthy()).isTrue();
    }
}
