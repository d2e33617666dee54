package barnabas.server;

import akka.remote.artery.tcp.SSLEngineProvider;
import barnabas.cluster.ClusterPort;
import barnabas.tls.BrokerCertificates;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import scala.Option;

/**
 * Encrypts Akka's remoting, which connects only to brokers. It accepts only this broker's own certificate, because other
 * brokers come in through {@link ClusterPort}.
 */
final class RemotingTls implements SSLEngineProvider {
    private final BrokerCertificates certificates;

    RemotingTls(BrokerCertificates certificates) {
        this.certificates = certificates;
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        return certificates.files().loopback(false);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return certificates.files().clientEngine(host, port, false);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return verifyPeer(
                session,
                certificates::isBrokerCertificate,
                "does not contain the DNS name " + certificates.name() + ", so it is not that of a broker");
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return verifyPeer(session, certificates.files()::isOwn, "is not this broker's own");
    }

    private static Option<Throwable> verifyPeer(
            SSLSession session, Predicate<X509Certificate> accepted, String otherwise) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate && accepted.test(certificate)
                    ? Option.empty()
                    : Option.apply(new SSLPeerUnverifiedException("the certificate " + otherwise));
        } catch (SSLPeerUnverifiedException none) {
            return Option.apply(none);
        }
    }
}
