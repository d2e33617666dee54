package barnabas.management.access;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Client;
import barnabas.access.KnownUsers;
import barnabas.access.Login;
import barnabas.access.PasswordLogin;
import barnabas.access.Permissions;
import barnabas.access.Session;
import barnabas.access.oauth.BearerLogin;
import barnabas.access.oauth.BearerTokens;
import barnabas.access.oauth.InvalidToken;
import barnabas.events.Events;
import barnabas.events.FailedLogin;
import barnabas.management.http.Visitor;
import barnabas.tls.BrokerCertificates;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * The users of the cluster on the management port. They have the same passwords, tokens, certificates and permissions
 * as on the Kafka ports.
 *
 * @param names finds users in certificates
 * @param brokers recognizes the certificates of brokers, and names the CA of all certificates; null if there are none
 * @param events gets an event for each failed login
 * @param tokens checks the tokens of OAuth; null if no Kafka port accepts them
 * @param distrustsStoredUsers whether the passwords in the metadata prove nothing at this moment, because a client without
 *     a login can set them
 */
public record Visitors(
        KnownUsers users,
        Authorizer authorizer,
        CertificateNames names,
        @Nullable BrokerCertificates brokers,
        Events events,
        @Nullable BearerTokens tokens,
        BooleanSupplier distrustsStoredUsers) {
    private static final X509Certificate[] NO_CERTIFICATES = {};
    private static final String BEARER = "Bearer ";

    /** For who may do everything: the port's own user, and everybody if the port is open. */
    static Visitor superUser(HttpRequest request, String name) {
        Client client = new Client(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name), address(request));
        return new Visitor(new Permissions(Authorizer.OFF, client), () -> true);
    }

    /** A client without a login, on a port that asks for none. */
    Visitor anonymous(HttpRequest request) {
        return visitor(request, KafkaPrincipal.ANONYMOUS.getName(), () -> true);
    }

    /** The user whose password was checked a moment ago; null if it has to be checked. */
    @Nullable Visitor cachedVisitor(HttpRequest request, String authorization) {
        return nameAndPassword(authorization)
                .filter(parts -> isTrusted(parts[0]) && users.isRecent(parts[0], parts[1]))
                .map(parts -> check(request, parts[0], parts[1]))
                .orElse(null);
    }

    /**
     * The user of a password. May take some milliseconds.
     *
     * @throws WrongCredentials if there is none
     */
    Visitor byPassword(HttpRequest request, String authorization) {
        Visitor visitor = nameAndPassword(authorization)
                .map(parts -> check(request, parts[0], parts[1]))
                .orElseThrow(
                        () -> new WrongCredentials("Wrong user name or password.", "unknown user or wrong password"));
        if (!isTrusted(visitor.permissions().client().principal().getName())) {
            throw new WrongCredentials(
                    "Users from the cluster's metadata cannot log in here while a Kafka client without a login can create"
                            + " users. Use the port's own password, or a user of security.users.",
                    "a Kafka client without a login could have created the user");
        }
        return visitor;
    }

    private boolean isTrusted(String user) {
        return users.isConfigured(user) || !distrustsStoredUsers.getAsBoolean();
    }

    private static Optional<String[]> nameAndPassword(String authorization) {
        return Access.credentials(authorization)
                .filter(text -> text.indexOf(':') > 0)
                .map(text -> text.split(":", 2));
    }

    private @Nullable Visitor check(HttpRequest request, String user, String password) {
        PasswordLogin login = PasswordLogin.check(users, user, password);
        return login == null ? null : visitor(request, user, () -> login.isCurrent() && isTrusted(user));
    }

    /** The token in the header {@code Authorization}; null if there is none, or if the broker accepts none. */
    @Nullable String token(String authorization) {
        return tokens != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? authorization.substring(BEARER.length()).strip()
                : null;
    }

    /** Completes when {@link #byToken} has the provider's keys. May take some milliseconds itself. */
    CompletionStage<Void> prepare(String token) {
        return BearerLogin.prepare(Objects.requireNonNull(tokens), token);
    }

    /**
     * The user of a token. May take some milliseconds.
     *
     * @throws WrongCredentials if there is none
     */
    Visitor byToken(HttpRequest request, String token) {
        try {
            BearerLogin login = BearerLogin.check(Objects.requireNonNull(tokens), token);
            return visitor(request, login.user(), login::isCurrent);
        } catch (InvalidToken invalid) {
            String reason = String.valueOf(invalid.getMessage());
            throw new WrongCredentials("The token is refused: " + reason + ".", reason);
        }
    }

    private Visitor visitor(HttpRequest request, String user, BooleanSupplier authenticated) {
        Client client = new Client(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user), address(request));
        return new Visitor(new Permissions(authorizer, client), authenticated);
    }

    /** Tells the operators that a login has failed. */
    void reportFailedLogin(HttpRequest request, WrongCredentials wrong) {
        events.emit(FailedLogin.event("management", address(request), wrong.reason()));
    }

    /**
     * The user to whom the client's certificate belongs; null if it has none.
     *
     * @throws WrongCredentials if the certificate is not valid here
     */
    @Nullable Visitor byCertificate(HttpRequest request) {
        try {
            X509Certificate certificate = certificate(request);
            if (certificate == null) {
                return null;
            }
            Session session = new Session(new Login(null), authorizer, names, address(request), () -> certificate);
            return new Visitor(session.permissions(), () -> hasValidCertificate(request));
        } catch (IllegalArgumentException refused) {
            throw new WrongCredentials(
                    refused.getMessage() + ".",
                    refused.getCause() instanceof CertificateException invalid
                            ? "the certificate is not valid: " + invalid.getMessage()
                            : "no principal rule fits the certificate");
        }
    }

    private boolean hasValidCertificate(HttpRequest request) {
        try {
            return certificate(request) != null;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /** Whether the client has the certificate of a broker. */
    boolean isBroker(HttpRequest request) {
        try {
            return brokers != null && brokers.isBrokerCertificate(certificate(request));
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /**
     * TLS has only verified that the client has the key. What is trusted, and the time, can change while a connection is
     * open.
     */
    private @Nullable X509Certificate certificate(HttpRequest request) {
        X509Certificate[] chain = request.getAttribute(AttributeKeys.sslSession)
                .map(info -> chain(info.getSession()))
                .orElse(NO_CERTIFICATES);
        if (brokers == null || chain.length == 0) {
            return null;
        }
        try {
            brokers.files().verify(chain);
            return chain[0];
        } catch (CertificateException invalid) {
            throw new IllegalArgumentException(
                    "The certificate of " + chain[0].getSubjectX500Principal().getName() + " is not valid here: "
                            + invalid.getMessage(),
                    invalid);
        }
    }

    private static X509Certificate[] chain(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .filter(X509Certificate.class::isInstance)
                    .toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException none) {
            return NO_CERTIFICATES;
        }
    }

    static InetAddress address(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(remote -> remote.getAddress())
                .orElseGet(InetAddress::getLoopbackAddress);
    }
}
