package barnabas.gateway.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.gateway.Guard;
import barnabas.gateway.ServedApis;
import barnabas.metadata.Clusters;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class PermissionTableTest {
    @Test
    void everyServedApiHasOneGuard() {
        List<ApiKeys> guarded = PermissionTable.create(() -> Clusters.EMPTY, true).stream()
                .<ApiKeys>map(Guard::api)
                .toList();
        assertThat(guarded).containsExactlyInAnyOrderElementsOf(ServedApis.possible());
    }
}
