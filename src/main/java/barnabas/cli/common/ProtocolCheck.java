package barnabas.cli.common;

import barnabas.tls.RefusedCertificate;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds out whether a port needs another {@code security.protocol} than the command has. A broker can only close such a
 * connection, and clients take that for a fault of the network until their time is over.
 *
 * @param settings see {@link ClientSettings#of}
 */
record ProtocolCheck(BootstrapAddress address, Map<String, String> settings) {
    private static final int ANSWER_MAX_MS = 3_000;
    private static final int RESPONSE_MAX = 1 << 20;
    private static final int TLS_ALERT = 0x15;

    /** What a request has led to. Silence and refused certificates are left to the client, which says more. */
    private enum Result {
        ANSWERED,
        CLOSED,
        UNCLEAR
    }

    /** @throws CommandFailure if the protocols certainly differ */
    void require() {
        boolean tls = ClientSettings.usesTls(settings);
        boolean sasl = ClientSettings.usesSasl(settings);
        if (send(tls, sasl ? versionsRequest() : metadataRequest()) != Result.CLOSED) {
            return;
        }
        // A port at its limit of connections closes some of them, so the first request has to fail again.
        if (!sasl && send(tls, versionsRequest()) == Result.ANSWERED && send(tls, metadataRequest()) == Result.CLOSED) {
            throw mismatch(
                    "requires a password or token",
                    (tls ? "SASL_SSL" : "SASL_PLAINTEXT") + ", sasl.mechanism, sasl.username and sasl.password");
        }
        if (tls && send(false, versionsRequest()) == Result.ANSWERED) {
            throw mismatch("does not use TLS", sasl ? "SASL_PLAINTEXT" : "PLAINTEXT or SASL_PLAINTEXT");
        }
        if (!tls && answersHandshake()) {
            throw mismatch("requires TLS", (sasl ? "SASL_SSL" : "SSL or SASL_SSL") + ", and the CA,");
        }
    }

    private CommandFailure mismatch(String how, String toSet) {
        return CommandFailure.failed(
                address + " " + how + ": set security.protocol=" + toSet + " in the file of --client-config.");
    }

    /** A broker answers this before a client has authenticated. */
    private static AbstractRequest versionsRequest() {
        return new ApiVersionsRequest.Builder().build((short) 0);
    }

    private static AbstractRequest metadataRequest() {
        return new MetadataRequest.Builder(List.of(), false).build((short) 4);
    }

    private Result send(boolean tls, AbstractRequest request) {
        byte[] frame = Utils.toArray(
                request.serializeWithHeader(new RequestHeader(request.apiKey(), request.version(), "barnabas-cli", 0)));
        try (Socket plain = open();
                Socket socket = tls ? encrypted(plain, Trust.of(settings, null)) : plain) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                            .putInt(frame.length)
                            .put(frame)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = in.readInt();
            if (length <= 0 || length > RESPONSE_MAX) {
                return length >>> 24 == TLS_ALERT ? Result.CLOSED : Result.UNCLEAR;
            }
            in.skipNBytes(length);
            return Result.ANSWERED;
        } catch (SocketTimeoutException | CommandFailure silentOrUnusable) {
            return Result.UNCLEAR;
        } catch (IOException failure) {
            return failure instanceof SSLException ssl && peerSpeaksTls(ssl) ? Result.UNCLEAR : Result.CLOSED;
        }
    }

    /** Sends nothing, so it does not matter whose certificate the port has. */
    private boolean answersHandshake() {
        try (Socket plain = open();
                SSLSocket socket = encrypted(plain, SSLContext.getDefault())) {
            socket.startHandshake();
            return true;
        } catch (IOException | NoSuchAlgorithmException failure) {
            return failure instanceof SSLException ssl && peerSpeaksTls(ssl);
        }
    }

    /** Whether the other side has sent a certificate or an alert. */
    private static boolean peerSpeaksTls(SSLException failure) {
        return RefusedCertificate.reason(failure) != null
                || String.valueOf(failure.getMessage()).contains("Received fatal alert");
    }

    private Socket open() throws IOException {
        Socket socket = address.open();
        socket.setSoTimeout(ANSWER_MAX_MS);
        return socket;
    }

    private SSLSocket encrypted(Socket plain, SSLContext context) throws IOException {
        return (SSLSocket) context.getSocketFactory().createSocket(plain, address.host(), address.port(), true);
    }
}
