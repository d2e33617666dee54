package barnabas.management.access;

import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.HttpsConnectionContext;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;

/**
 * How the management port is encrypted, and how brokers identify themselves when they use it.
 *
 * @param ofBroker what this broker presents to other brokers' ports, and the CA that signs the certificates of those
 * @param verifyNames whether another broker's certificate must contain the name or address that is used for the request
 */
public record Tls(PortCertificates port, LiveCertificates ofBroker, boolean verifyNames) {
    /** For the port itself. */
    public HttpsConnectionContext server() {
        return ConnectionContext.httpsServer(port::serverEngine);
    }

    /** For requests to other brokers' ports. */
    public HttpsConnectionContext client() {
        return ConnectionContext.httpsClient((host, port) -> ofBroker.clientEngine(host, port, verifyNames));
    }
}
