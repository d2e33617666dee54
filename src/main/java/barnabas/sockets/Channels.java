package barnabas.sockets;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** How the connections of a port are encrypted. Thread-safe. */
@FunctionalInterface
public interface Channels {
    Channels PLAIN = PlainChannel::new;

    /** Opens the channel of a socket that is connected. For {@code whenReady}, see {@link TlsChannel}. */
    WireChannel open(SocketChannel socket, Runnable whenReady) throws IOException;

    /** Gets the failures of connections. Called on any thread, and must not block. */
    interface Failures {
        Failures IGNORED = (from, reason) -> {};

        /** A connection from this address has failed. */
        void failed(InetAddress from, SSLException reason);
    }

    /**
     * Encrypts with TLS.
     *
     * @param engines creates a new engine for each connection
     */
    static Channels tls(Supplier<SSLEngine> engines) {
        return tls(engines, LoginTasks.POOL, Failures.IGNORED);
    }

    /**
     * The same. Reports why a connection failed, in addition to the exception.
     *
     * @param handshakes one of the pools of {@link LoginTasks}
     */
    static Channels tls(Supplier<SSLEngine> engines, Executor handshakes, Failures failures) {
        return (socket, whenReady) -> {
            InetAddress from = socket.socket().getInetAddress();
            return new TlsChannel(
                    new PlainChannel(socket, whenReady),
                    engines.get(),
                    handshakes,
                    whenReady,
                    reason -> failures.failed(from, reason));
        };
    }
}
