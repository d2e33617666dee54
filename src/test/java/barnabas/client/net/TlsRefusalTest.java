package barnabas.client.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class TlsRefusalTest {
    @Test
    void aRejectedCertificateIsNotRetried() {
        var refusal = new SSLHandshakeException("PKIX path building failed");
        assertThat(TlsRefusal.findIn(new CompletionException(refusal))).isSameAs(refusal);
        assertThat(TlsRefusal.findIn(new SSLException("(bad_certificate) Received fatal alert: bad_certificate")))
                .isNotNull();
        assertThat(TlsRefusal.findIn(new SSLException("Unsupported or unrecognized SSL message")))
                .isNotNull();
    }

    @Test
    void aLostConnectionIsRetried() {
        var lost = new SSLHandshakeException("Remote host terminated the handshake");
        lost.initCause(new EOFException("SSL peer shut down incorrectly"));
        assertThat(TlsRefusal.findIn(lost)).isNull();
        assertThat(TlsRefusal.findIn(new SSLException("closing inbound before receiving peer's close_notify")))
                .isNull();
        assertThat(TlsRefusal.findIn(new IOException("Connection reset"))).isNull();
    }
}
