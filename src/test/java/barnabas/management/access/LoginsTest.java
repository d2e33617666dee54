package barnabas.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.oauth.SigningKeys;
import barnabas.events.EventKind;
import barnabas.management.SecuredNode;
import barnabas.management.TestNode;
import barnabas.model.Secret;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passwords and tokens of the cluster's users on the management port. */
class LoginsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("orders", Map.of());
        broker.allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "orders");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static int status(String authorization) {
        return broker.get(authorization, "/alive").statusCode();
    }

    @Test
    void rightPasswordsAreAcceptedWhileOthersSendWrongOnes() throws Exception {
        List<Callable<Integer>> logins = new ArrayList<>();
        List<Integer> expected = new ArrayList<>();
        Secret plums = SecuredNode.credential("plums");
        for (int i = 0; i < 24; i++) {
            String user = "user-" + i;
            boolean right = i % 4 == 3;
            broker.users = broker.users.with(user, ScramMechanism.SCRAM_SHA_256, plums);
            logins.add(() -> status(TestNode.basic(user + (right ? ":plums" : ":figs"))));
            expected.add(right ? 200 : 401);
        }
        ExecutorService clients = Executors.newFixedThreadPool(12);
        try {
            assertThat(clients.invokeAll(logins)).map(Future::get).isEqualTo(expected);
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void eachFailedLoginIsDelayed() {
        for (int i = 0; i < 3; i++) {
            long began = System.nanoTime();
            assertThat(status(TestNode.basic("anna:figs"))).isEqualTo(401);
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(AccessFilter.FAILURE_DELAY);
        }
    }

    @Test
    void theUserOfATokenHasItsPermissions() {
        String anna = "Bearer " + broker.provider.token("anna", HOUR);

        assertThat(broker.get(anna, "/api/topics/orders").statusCode()).isEqualTo(200);
        assertThat(broker.get(anna, "/topics").body()).contains("orders");
        assertThat(broker.get(anna, "/metrics").body()).contains("anna needs an ACL for DESCRIBE on the cluster");
    }

    @Test
    void aTokenWithTheNameOfThePortsOwnUserHasNoRights() {
        assertThat(broker.get("bearer " + broker.provider.token("admin", HOUR), "/metrics")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aTokenMayBeAsLongAsOnTheKafkaPorts() {
        assertThat(status("Bearer " + broker.provider.token("a".repeat(11_000), HOUR)))
                .isEqualTo(200);
    }

    @Test
    void aWrongTokenIsRefusedAndReportedWithTheReason() {
        Map<String, String> tokens = Map.of(
                "the token has expired",
                broker.provider.token("root", Instant.now().minus(HOUR), Duration.ofMinutes(1)),
                "the OAuth provider has no key with the id that the token names",
                new SigningKeys().token("root", HOUR),
                "the token is not a valid JSON Web Token",
                "nonsense");
        tokens.forEach((reason, token) -> {
            broker.node.refusals.clear();
            HttpResponse<String> answer = broker.get("Bearer " + token, "/alive");

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.body()).contains(reason);
            assertThat(answer.headers().allValues("WWW-Authenticate")).contains("Bearer realm=\"barnabas\"");
            assertThat(broker.node.refusals).singleElement().satisfies(event -> {
                assertThat(event.kind()).isEqualTo(EventKind.LOGIN_FAILED);
                assertThat(event.cause()).isEqualTo(reason);
            });
        });
    }
}
