package barnabas.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpAddressesTest {
    private static final List<String> NAMES = List.of("gateway:9092", "gateway", "999.0.0.1");

    @ParameterizedTest
    @CsvSource({"10.0.0.7, 10.0.0.7", "::1, 0:0:0:0:0:0:0:1", "[::1], 0:0:0:0:0:0:0:1", "::ffff:10.0.0.7, 10.0.0.7"})
    void anAddressCanBeWrittenInSeveralWays(String text, String usual) {
        assertThat(IpAddresses.parse(text))
                .extracting(InetAddress::getHostAddress)
                .isEqualTo(usual);
    }

    /** Another process gets a file in place of the name server, in which all these names have the client's address. */
    @Test
    void aHostIsNeverLookedUpAsAName(@TempDir Path folder) throws Exception {
        Path hosts = Files.write(
                folder.resolve("hosts"),
                NAMES.stream().map(name -> "127.0.0.1 " + name).toList());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Lookups.class.getName())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("resolved=[]", "the file is used");
    }

    static final class Lookups {
        private Lookups() {}

        public static void main(String[] arguments) throws Exception {
            InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
            Client client = new Client(KafkaPrincipal.ANONYMOUS, address);
            System.out.println("resolved="
                    + NAMES.stream()
                            .filter(name -> client.matches(from(name))
                                    || client.matches(from(name + "/0"))
                                    || IpAddresses.parse(name) != null)
                            .toList());
            if (InetAddress.getByName(NAMES.get(0)).equals(address)) {
                System.out.println("the file is used");
            }
        }

        private static Acl from(String host) {
            return new Acl(
                    ResourceType.TOPIC,
                    PatternType.LITERAL,
                    "orders",
                    "User:*",
                    host,
                    AclOperation.READ,
                    AclPermissionType.ALLOW);
        }
    }
}
