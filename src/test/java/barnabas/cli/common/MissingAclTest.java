package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.WholeCommand;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

class MissingAclTest {
    @Test
    void aDrainNeedsTheOperationOfTheRequestThatWasRefused() {
        CommandSpec drain = WholeCommand.create()
                .getSubcommands()
                .get("cluster")
                .getSubcommands()
                .get("drain")
                .getCommandSpec();
        ExecutionException refused = new ExecutionException(new ClusterAuthorizationException("no"));
        MissingAcl.Needs ofSettings = new MissingAcl.Needs("alter_configs", refused);

        assertThat(MissingAcl.of(refused, drain).orElseThrow()).contains("needs ALTER on the cluster");
        assertThat(MissingAcl.of(ofSettings, drain).orElseThrow()).contains("needs ALTER_CONFIGS on the cluster");
        assertThat(ErrorMessages.of(ofSettings)).isEqualTo("no ACL allows it");
    }
}
