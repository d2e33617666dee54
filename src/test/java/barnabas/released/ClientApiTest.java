package barnabas.released;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.Consumer;
import barnabas.testkit.BarnabasCluster;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClientApiTest {
    @Test
    void everyReleasedTypeAndMemberOfTheClientAndTheTestKitIsStillThere() throws Exception {
        Set<String> today = new TreeSet<>(PublicApi.ofPackageOf(Consumer.class));
        PublicApi.ofPackageOf(BarnabasCluster.class).forEach(line -> today.add("testkit " + line));
        Released.requireAll("client-api.txt", today);
    }

    @Test
    void publicMembersReferToPublicTypesOnly() throws Exception {
        assertThat(PublicApi.unusable(Consumer.class)).isEmpty();
        assertThat(PublicApi.unusable(BarnabasCluster.class)).isEmpty();
    }
}
