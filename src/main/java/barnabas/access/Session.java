package barnabas.access;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Who the client of one connection is, and what it may do. One thread at a time may ask for its permissions. */
public final class Session {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final long number = NUMBERS.incrementAndGet();
    private final Login login;
    private final Authorizer authorizer;
    private final CertificateNames names;
    private final InetAddress address;
    private final Supplier<@Nullable X509Certificate> certificate;
    private @Nullable Permissions permissions;
    private @Nullable String permittedUser;

    /** @param certificate that of the client, once it has connected; null if it has none */
    public Session(
            Login login,
            Authorizer authorizer,
            CertificateNames names,
            InetAddress address,
            Supplier<@Nullable X509Certificate> certificate) {
        this.login = login;
        this.authorizer = authorizer;
        this.names = names;
        this.address = address;
        this.certificate = certificate;
    }

    /** A client that may do everything. */
    public static Session unlimited(InetAddress address) {
        return new Session(new Login(null), Authorizer.OFF, CertificateNames.DEFAULT, address, () -> null);
    }

    /** Connections that were accepted later have higher numbers. */
    public long number() {
        return number;
    }

    /** The number of the newest connection. */
    public static long newest() {
        return NUMBERS.get();
    }

    public Login login() {
        return login;
    }

    /**
     * Call this when the client has sent a request, because it is not known before.
     *
     * @throws IllegalArgumentException if the client's certificate has to name it, and fits no principal rule
     */
    public Permissions permissions() {
        Permissions known = permissions;
        String user = login.user();
        if (known == null || (user != null && !user.equals(permittedUser))) {
            known = new Permissions(authorizer, new Client(principal(user), address));
            permissions = known;
            permittedUser = user;
        }
        return known;
    }

    private KafkaPrincipal principal(@Nullable String user) {
        if (user != null) {
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user);
        }
        // With SASL, only the login names the client.
        X509Certificate shown = login.mechanisms().isEmpty() ? certificate.get() : null;
        return shown == null ? KafkaPrincipal.ANONYMOUS : names.principal(shown);
    }
}
