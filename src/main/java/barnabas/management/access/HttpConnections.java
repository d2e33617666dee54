package barnabas.management.access;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.Inet;
import akka.japi.function.Function;
import barnabas.config.LimitRows;
import barnabas.sockets.Unauthenticated;
import com.typesafe.config.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives the connections of a port for HTTP a deadline and a limit until one of their requests has passed the
 * {@link AccessFilter}. It is a socket option, because that is how Akka's server shows its sockets. Thread-safe.
 */
public final class HttpConnections extends Inet.AbstractSocketOption {
    private static final String TIMEOUT = "barnabas.limits.authentication-timeout";
    /** Behind a burst of connections, a client would otherwise wait for seconds until its system tries again. */
    private static final int BACKLOG_MIN = 1024;

    private final ActorSystem<?> system;
    private final Duration timeout;
    private final Unauthenticated unauthenticated;
    /** Akka does not report that a client has closed its connection. It stays here until its deadline at most. */
    private final Map<InetSocketAddress, Waiting> waiting = new ConcurrentHashMap<>();

    /** The port has this name in the log. */
    public HttpConnections(ActorSystem<?> system, String port) {
        this.unauthenticated = new Unauthenticated(port, Unauthenticated.INTERNAL_PORT_MAX);
        Config config = system.settings().config();
        this.system = system;
        this.timeout = Unauthenticated.timeout(
                config.hasPath(TIMEOUT) ? config.getDuration(TIMEOUT) : LimitRows.AUTHENTICATION_TIMEOUT.byDefault());
    }

    public ServerSettings addTo(ServerSettings settings) {
        List<Inet.SocketOption> options = new ArrayList<>(List.of(this));
        settings.getSocketOptions().forEach(options::add);
        return settings.withSocketOptions(options).withBacklog(Math.max(BACKLOG_MIN, settings.getBacklog()));
    }

    @Override
    public void afterConnect(Socket socket) {
        if (socket.getRemoteSocketAddress() instanceof InetSocketAddress peer) {
            Waiting connection = new Waiting(socket, peer);
            waiting.put(peer, connection);
            connection.begin();
        }
    }

    /** Wraps the handler that gets all requests. */
    public Function<HttpRequest, CompletionStage<HttpResponse>> onAnyRequest(
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        return request -> {
            of(request).ifPresent(Waiting::received);
            return handler.apply(request);
        };
    }

    /** Wraps the handler that gets only the requests of clients that have authenticated. */
    public Function<HttpRequest, CompletionStage<HttpResponse>> onAuthenticatedRequest(
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        return request -> {
            of(request).ifPresent(Waiting::forget);
            return handler.apply(request);
        };
    }

    private Optional<Waiting> of(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(remote -> remote.getAddress().map(host -> new InetSocketAddress(host, remote.getPort())))
                .map(waiting::get);
    }

    private final class Waiting {
        private final Socket socket;
        private final InetSocketAddress peer;
        private volatile Unauthenticated.@Nullable Entry entry;
        private volatile Cancellable deadline = Cancellable.alreadyCancelled();

        Waiting(Socket socket, InetSocketAddress peer) {
            this.socket = socket;
            this.peer = peer;
        }

        void begin() {
            deadline = system.scheduler().scheduleOnce(timeout, this::close, system.executionContext());
            entry = unauthenticated.add(peer.getAddress(), this::close);
        }

        void received() {
            Unauthenticated.Entry counted = entry;
            if (counted != null) {
                counted.onReceived();
            }
        }

        void forget() {
            waiting.remove(peer, this);
            deadline.cancel();
            Unauthenticated.Entry counted = entry;
            if (counted != null) {
                counted.remove();
            }
        }

        /** Akka would not notice a socket that is closed under it. It notices the end of its input, and closes it. */
        private void close() {
            forget();
            try {
                socket.shutdownInput();
                socket.shutdownOutput();
            } catch (IOException closedAlready) {
                // The client was faster.
            }
        }
    }
}
