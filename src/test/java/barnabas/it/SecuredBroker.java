package barnabas.it;

import barnabas.testkit.process.FreePorts;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A broker with a listener for each security protocol, the super user {@code admin}, and the user {@code anna}, who
 * needs ACLs. As a static extension it runs as long as its test class.
 */
final class SecuredBroker implements BeforeAllCallback, AfterAllCallback, AfterTestExecutionCallback {
    static final String USER = "anna";
    static final String PASSWORD = "ripe pears";
    private static final String ADMIN_PASSWORD = "sour apples";
    private static final String MISNAMED = "MISNAMED";
    private static final String MECHANISMS = "mechanisms = [SCRAM-SHA-256, SCRAM-SHA-512, PLAIN]";

    /**
     * How a client authenticates.
     *
     * @param mechanism that of SASL; empty without SASL
     */
    record Login(String protocol, String mechanism) {
        boolean encrypts() {
            return protocol.endsWith("SSL");
        }

        boolean hasPassword() {
            return protocol.startsWith("SASL");
        }

        /** Can be part of the name of a topic. */
        @Override
        public String toString() {
            return hasPassword() ? protocol + "-" + mechanism : protocol;
        }
    }

    private final BrokerProcess broker = BrokerProcess.create();
    private final Certificates certificates = new Certificates(broker.folder());
    private final Map<String, Integer> ports = new HashMap<>();
    private Admin admin;

    SecuredBroker(String... settings) {
        List<Integer> free = FreePorts.take(4);
        ports.put("PLAINTEXT", broker.kafkaPort());
        ports.put("SSL", free.get(0));
        ports.put("SASL_PLAINTEXT", free.get(1));
        ports.put("SASL_SSL", free.get(2));
        ports.put(MISNAMED, free.get(3));
        for (String setting : settings) {
            broker.with(setting);
        }
    }

    /** All protocols, with each mechanism where there are some. */
    static List<Login> logins() {
        List<Login> logins = new ArrayList<>(List.of(new Login("PLAINTEXT", ""), new Login("SSL", "")));
        for (String protocol : List.of("SASL_PLAINTEXT", "SASL_SSL")) {
            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN")) {
                logins.add(new Login(protocol, mechanism));
            }
        }
        return logins;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        certificates.authority("ca");
        // Old clients look up the name of an address if they use SASL.
        certificates.signed("broker", "ca", "-ext", "SAN=IP:127.0.0.1,DNS:localhost");
        certificates.signed(USER, "ca");
        certificates.keyPem(USER);
        certificates.trust("ca");
        certificates.signed("elsewhere", "ca", "-ext", "SAN=DNS:elsewhere.example.org");
        listener("SSL", "SSL", "client-certificates = required, " + tls("broker"));
        listener("SASL_PLAINTEXT", "SASL_PLAINTEXT", "insecure = true, " + MECHANISMS);
        listener("SASL_SSL", "SASL_SSL", MECHANISMS + ", " + tls("broker"));
        listener(MISNAMED, "SSL", tls("elsewhere"));
        broker.with(Users.administrator(ADMIN_PASSWORD));
        broker.start();
        Login login = new Login("SASL_SSL", "SCRAM-SHA-512");
        admin = clients(login).admin(settingsOfAdmin(login));
        setPassword(USER, PASSWORD);
    }

    private String tls(String certificate) {
        return "tls { certificate = \"%s\", key-password = %s, ca = \"%s\" }"
                .formatted(file(certificate + ".p12"), Certificates.PASSWORD, certificates.pem("ca"));
    }

    private void listener(String name, String protocol, String settings) {
        broker.with("kafka.listeners.%s { protocol = %s, port = %d, %s }"
                .formatted(name.toLowerCase(Locale.ROOT).replace('_', '-'), protocol, ports.get(name), settings));
    }

    /** Creates a user or changes its password, for all mechanisms. */
    void setPassword(String user, String password) throws Exception {
        Users.setPassword(admin, user, password, ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);
    }

    Certificates certificates() {
        return certificates;
    }

    /** A connection for messages that the test sends itself. */
    Socket socket(Login login) throws Exception {
        SocketFactory sockets =
                login.encrypts() ? certificates.context("ca").getSocketFactory() : SocketFactory.getDefault();
        return sockets.createSocket(InetAddress.getLoopbackAddress(), ports.get(login.protocol()));
    }

    Clients clients(Login login) {
        return new Clients("127.0.0.1:" + ports.get(login.protocol()));
    }

    /** At a listener whose certificate is for another host. */
    Clients misnamed() {
        return new Clients("127.0.0.1:" + ports.get(MISNAMED));
    }

    /** Connected as the super user. It is closed with the broker. */
    Admin admin() {
        return admin;
    }

    /** What {@link #USER} has to set in any client that understands Kafka's settings. */
    Map<String, Object> settings(Login login) {
        return settings(login, USER, PASSWORD);
    }

    /** The same for the super user, who has no certificate. */
    Map<String, Object> settingsOfAdmin(Login login) {
        return settings(login, "admin", ADMIN_PASSWORD);
    }

    Map<String, Object> settings(Login login, String user, String password) {
        Map<String, Object> settings = new HashMap<>(Map.of("security.protocol", login.protocol()));
        if (login.encrypts()) {
            settings.put("ssl.truststore.location", file("ca-trust.p12"));
            settings.put("ssl.truststore.password", Certificates.PASSWORD);
            settings.put("ssl.truststore.type", "PKCS12");
        }
        if (login.protocol().equals("SSL")) {
            settings.putAll(certificate(user));
        }
        if (login.hasPassword()) {
            settings.put("sasl.mechanism", login.mechanism());
            settings.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                            .formatted(
                                    login.mechanism().equals("PLAIN")
                                            ? "plain.PlainLoginModule"
                                            : "scram.ScramLoginModule",
                                    user,
                                    password));
        }
        return settings;
    }

    /** The settings of a client that owns this certificate. */
    Map<String, String> certificate(String name) {
        return Map.of(
                "ssl.keystore.location",
                file(name + ".p12"),
                "ssl.keystore.password",
                Certificates.PASSWORD,
                "ssl.key.password",
                Certificates.PASSWORD,
                "ssl.keystore.type",
                "PKCS12");
    }

    String file(String name) {
        Path file = broker.folder().resolve(name);
        if (!Files.exists(file)) {
            throw new IllegalArgumentException("there is no " + file);
        }
        return file.toString();
    }

    /** Allows {@link #USER} operations on all resources whose names begin with a prefix, whatever its login is. */
    void allow(ResourceType type, String prefix, AclOperation... operations) throws Exception {
        List<AclBinding> acls = new ArrayList<>();
        for (String principal : List.of("User:" + USER, "User:CN=" + USER, "User:ANONYMOUS")) {
            for (AclOperation operation : operations) {
                acls.add(new AclBinding(
                        new ResourcePattern(type, prefix, PatternType.PREFIXED),
                        new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)));
            }
        }
        admin.createAcls(acls).all().get(20, TimeUnit.SECONDS);
    }

    /** Deletes all ACLs for the resources whose names begin with a prefix. */
    void revoke(String prefix) throws Exception {
        ResourcePatternFilter all = new ResourcePatternFilter(ResourceType.ANY, prefix, PatternType.PREFIXED);
        admin.deleteAcls(List.of(new AclBindingFilter(all, AccessControlEntryFilter.ANY)))
                .all()
                .get(20, TimeUnit.SECONDS);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        broker.afterTestExecution(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
        broker.close();
    }
}
