package barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.cli.common.BootstrapAddress;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

class AccessOptionsTest {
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
}
