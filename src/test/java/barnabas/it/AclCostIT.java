package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Credentials;
import barnabas.it.cluster.AccessSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares two brokers, one with ten thousand ACLs and one without authorization. */
@Tag("bench")
class AclCostIT {
    private static final int ACLS = 10_000;
    private static final int OWN = 1_000;
    private static final int PAIRS = 7;
    private static final int RECORDS = 300_000;

    private static BrokerProcess broker(String authorization) {
        String password = "SCRAM-SHA-512="
                + Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_512, "apples"))
                        .value();
        return BrokerProcess.create()
                .with("kafka { protocol = SASL_PLAINTEXT, mechanisms = [SCRAM-SHA-512], insecure = true }")
                .with("security { users { admin = \"" + password + "\", anna = \"" + password + "\" } }")
                .with("security { super-users = [\"User:admin\"], authorization = " + authorization + " }")
                .start();
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                        + "\" password=\"apples\";");
    }

    private static Clients clients(BrokerProcess broker, String user) {
        return new Clients(broker.bootstrap(), login(user));
    }

    private static void createAcls(BrokerProcess broker) throws Exception {
        try (Admin admin = clients(broker, "admin").admin()) {
            AccessSettings.allow(admin);
            List<AclBinding> acls = new ArrayList<>();
            for (int i = 0; i < ACLS; i++) {
                String user = i < OWN ? "anna" : "user-" + i;
                acls.add(new AclBinding(
                        new ResourcePattern(
                                ResourceType.TOPIC,
                                i == 0 ? "measured" : "topic-" + i,
                                i % 10 == 9 ? PatternType.PREFIXED : PatternType.LITERAL),
                        new AccessControlEntry("User:" + user, "*", AclOperation.WRITE, AclPermissionType.ALLOW)));
            }
            for (int from = 0; from < ACLS; from += OWN) {
                admin.createAcls(acls.subList(from, from + OWN)).all().get(30, TimeUnit.SECONDS);
            }
        }
    }

    private static double recordsPerSecond(Producer<byte[], byte[]> producer) {
        long begun = System.nanoTime();
        byte[] value = new byte[1024];
        for (int i = 0; i < RECORDS; i++) {
            producer.send(new ProducerRecord<>("measured", i % 6, null, value));
        }
        producer.flush();
        return RECORDS / ((System.nanoTime() - begun) / 1e9);
    }

    @Test
    void tenThousandAclsDoNotSlowAProducerDown() throws Exception {
        try (BrokerProcess with = broker("on");
                BrokerProcess without = broker("off")) {
            createAcls(with);
            for (BrokerProcess broker : List.of(with, without)) {
                clients(broker, "admin").createTopic("measured", 6, Map.of());
            }
            try (Producer<byte[], byte[]> limited = clients(with, "anna").producer(Map.of());
                    Producer<byte[], byte[]> free = clients(without, "anna").producer(Map.of())) {
                for (int i = 0; i < 3; i++) { // until the brokers and the clients are warm
                    recordsPerSecond(limited);
                    recordsPerSecond(free);
                }
                double[] ratios = new double[PAIRS];
                for (int pair = 0; pair < PAIRS; pair++) {
                    boolean first = pair % 2 == 0;
                    double one = recordsPerSecond(first ? limited : free);
                    double other = recordsPerSecond(first ? free : limited);
                    ratios[pair] = first ? one / other : other / one;
                }
                Arrays.sort(ratios);
                System.out.printf(
                        Locale.ROOT,
                        "throughput with %d ACLs, compared with none: median=%.3f of %s%n",
                        ACLS,
                        ratios[PAIRS / 2],
                        Arrays.toString(ratios));
                assertThat(ratios[PAIRS / 2]).isGreaterThanOrEqualTo(0.97);
            }
        }
    }
}
