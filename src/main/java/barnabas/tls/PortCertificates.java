package barnabas.tls;

import javax.net.ssl.SSLEngine;

/** How a port identifies itself, and whether its clients have to. */
public record PortCertificates(LiveCertificates files, ClientCertificates ofClients) {
    /** A new engine for a connection that was accepted. */
    public SSLEngine serverEngine() {
        return files.serverEngine(ofClients);
    }

    /** Whether a client without a certificate is refused. */
    public boolean areRequiredOfClients() {
        return ofClients == ClientCertificates.REQUIRED;
    }
}
