package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class ControllerHandOverIT {
    private static final int REQUESTS_AROUND = 8;

    /** With several administrators, requests wait at the controller when it begins to hand over. */
    @Test
    void administratorsNoticeNothingWhenTheControllerStops() throws Exception {
        try (MixedCluster brokers = new MixedCluster(Version.NEW)) {
            brokers.start();
            Clients clients = brokers.cluster().clients();
            try (Administrator first = new Administrator(clients, "first-", Duration.ZERO);
                    Administrator second = new Administrator(clients, "second-", Duration.ZERO);
                    Administrator third = new Administrator(clients, "third-", Duration.ZERO)) {
                List<Administrator> all = List.of(first, second, third);
                all.forEach(ControllerHandOverIT::awaitMoreRequests);

                brokers.stop(brokers.cluster().controller());

                all.forEach(ControllerHandOverIT::awaitMoreRequests);
                assertThat(all).flatMap(Administrator::failures).isEmpty();
                assertThat(all).flatMap(Administrator::askedAgain).isEmpty();
            }
        }
    }

    private static void awaitMoreRequests(Administrator administrator) {
        long goal = administrator.requests() + REQUESTS_AROUND;
        await().atMost(MixedCluster.TIMEOUT).until(() -> administrator.requests() >= goal);
    }
}
