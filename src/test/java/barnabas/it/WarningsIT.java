package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.testkit.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("side-by-side")
class WarningsIT {
    @Test
    void theLogAndTheDoctorShowADoubtfulTimeAndAnExpiringCertificate(@TempDir Path dir) throws Exception {
        Path store = new Certificates(dir).key("broker", "ip:127.0.0.1");
        String[] warnings = {"means 600000 milliseconds", "the certificate '" + store + "' expires at"};
        try (BrokerProcess broker = BrokerProcess.create()) {
            broker.with("limits.idle-timeout = 600000")
                    .with("kafka.listeners.secure { port = %d, protocol = SSL }"
                            .formatted(FreePorts.take(1).get(0)))
                    .with("kafka.tls { certificate = \"%s\", key-password = %s }"
                            .formatted(store, Certificates.PASSWORD))
                    .start();

            broker.awaitLog(warnings);
            assertThat(doctor(broker, dir.resolve("doctor.out")))
                    .contains(warnings)
                    .contains("BAD  configuration: barnabas.limits.idle-timeout");
        }
    }

    private static String doctor(BrokerProcess broker, Path output) throws Exception {
        Process doctor = new ProcessBuilder(
                        BrokerProcess.DISTRIBUTION.resolve("bin/barnabas").toString(),
                        "doctor",
                        "--bootstrap=" + broker.bootstrap(),
                        "--management=" + broker.management().getAuthority())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        doctor.waitFor(60, TimeUnit.SECONDS);
        doctor.destroyForcibly();
        return Files.readString(output);
    }
}
