package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuperUsersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    admin          | write "User:admin"
                    CN=admin,O=Ops | write "User:CN=admin,O=Ops"
                    user: admin    | write "User:admin"
                    User:a;User:b  | write "User:a", "User:b"
                    User:a, User:b | write "User:a", "User:b"
                    User:*         | name each user, as in "User:admin"
                    """)
    void anEntryThatMatchesNobodyGetsAWarningWithWhatToWrite(String entry, String advice) {
        assertThat(SuperUsers.warnings(List.of(entry)))
                .containsExactly("\"" + entry + "\" in barnabas.security.super-users matches nobody: " + advice);
    }

    @Test
    void principalsGetNoWarning() {
        assertThat(SuperUsers.warnings(List.of("User:admin", "User:CN=a b,OU=Ops\\; EU", "User:system:account")))
                .isEmpty();
    }

    @Test
    void theBrokerWarnsOfAnEntryThatMatchesNobody() {
        NodeConfig config = NodeConfig.of(ConfigFactory.parseString("barnabas.security.super-users = [admin]"));
        assertThat(SecurityWarnings.of(config, Instant.EPOCH)).anyMatch(warning -> warning.contains("User:admin"));
    }
}
