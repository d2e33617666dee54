package barnabas.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * A handshake in memory. It fails if a certificate and its key do not belong together. It also loads the classes, so
 * that the first client does not wait for them.
 */
final class TestHandshake {
    private static final int STEPS_MAX = 100;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private TestHandshake() {}

    static void run(SSLEngine server) throws SSLException {
        SSLEngine client = client();
        client.setUseClientMode(true);
        client.beginHandshake();
        server.beginHandshake();
        ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
        for (int i = 0; i < STEPS_MAX; i++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
            if (isDone(client) && isDone(server)) {
                return;
            }
        }
        throw new SSLException("the handshake does not end");
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void step(SSLEngine engine, ByteBuffer from, ByteBuffer to) throws SSLException {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            engine.wrap(NOTHING, to);
        } else {
            from.flip();
            engine.unwrap(from, ByteBuffer.allocate(1 << 15));
            from.compact();
        }
    }

    private static SSLEngine client() throws SSLException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustEverything()}, null);
            return context.createSSLEngine();
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new SSLException(everyJavaHasIt);
        }
    }
}
