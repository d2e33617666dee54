package barnabas.it.mirror;

import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.ClusterTls;
import barnabas.testkit.process.FreePorts;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * One node of Apache Kafka with ACLs. The tests may do everything on its plain listener. Mirrors use a second one, with SASL
 * and TLS.
 */
record SecuredKafka(Cluster cluster, ClusterTls tls, int port) implements AutoCloseable {
    static final String PASSWORD = "ripe-pears";
    private static final String USER = "mirror";

    /** Not started yet. */
    static SecuredKafka create() throws Exception {
        ClusterTls tls = ClusterTls.create(1);
        int port = FreePorts.take(1).get(0);
        Cluster cluster = Sources.kafka(Map.of(
                "listeners", "SASL_SSL://127.0.0.1:" + port,
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                        ScramLoginModule.class.getName() + " required;",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location",
                        tls.folder().resolve("broker-1/both.pem").toString(),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS"));
        return new SecuredKafka(cluster, tls, port);
    }

    void setPassword(String password) throws Exception {
        var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, credential, password)))
                .all()
                .get();
    }

    /** Lets the mirror do this with all resources of the type. */
    void allow(AclOperation operation, ResourceType type) throws Exception {
        AclBinding acl = new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:" + USER, "*", operation, AclPermissionType.ALLOW));
        cluster.admin().createAcls(List.of(acl)).all().get();
        await("the ACL is in force")
                .until(() -> !cluster.admin()
                        .describeAcls(acl.toFilter())
                        .values()
                        .get()
                        .isEmpty());
    }

    /** The text of a mirror's file. */
    String file(String password) {
        return """
                bootstrap.servers=127.0.0.1:%d
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(port, USER, password, tls.folder().resolve("ca.pem"));
    }

    @Override
    public void close() {
        cluster.close();
        tls.delete();
    }
}
