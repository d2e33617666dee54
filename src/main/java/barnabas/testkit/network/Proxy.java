package barnabas.testkit.network;

import barnabas.testkit.process.LocalBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A port for one dialer, which forwards to a port of a broker while the broker listens there. Each connection has two
 * threads.
 */
final class Proxy implements AutoCloseable {
    private static final int PIECE = 64 * 1024;
    private static final int DELAYED_BYTES_MAX = 4 << 20;
    private static final byte[] NOTHING = {};
    private static final int BACKLOG = 1000;

    private final Network network;
    /** From the dialer to the broker. */
    private final Way way;

    private final InetSocketAddress here;
    private final InetSocketAddress target;
    private final ListenerProbe probe;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private @Nullable ServerSocket listener;
    private @Nullable Thread accepting;
    private boolean closed;

    Proxy(Network network, Way way, InetSocketAddress here, int target) {
        this.network = network;
        this.way = way;
        this.here = here;
        this.target = LocalBroker.address(target);
        this.probe =
                new ListenerProbe(this.target, System.getProperty("os.name", "").equals("Linux"));
    }

    Way way() {
        return way;
    }

    boolean brokerListens() throws IOException {
        return probe.isListening();
    }

    synchronized boolean isRefusing() {
        return listener == null;
    }

    /** Begins or stops to refuse connections. */
    synchronized void refuse(boolean refused) throws IOException {
        if (refused && listener != null && accepting != null) {
            listener.close();
            listener = null;
            awaitEnd(accepting);
        } else if (!refused && listener == null && !closed) {
            ServerSocket opened = new ServerSocket();
            try {
                opened.setReuseAddress(true);
                opened.bind(here, BACKLOG);
            } catch (IOException inUse) {
                opened.close();
                throw inUse;
            }
            listener = opened;
            accepting = start(() -> accept(opened), "accepts");
        }
    }

    /** The system still accepts connections at the port until the thread in {@code accept} has ended. */
    private static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    /** Resets the connections between two brokers, in both directions. */
    void reset(Way between) {
        if (way.equals(between) || way.equals(between.back())) {
            connections.forEach(Connection::reset);
        }
    }

    private Thread start(Runnable work, String name) {
        Thread thread = new Thread(work, "proxy " + way + " " + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void accept(ServerSocket from) {
        while (true) {
            try {
                Socket dialer = from.accept();
                dialer.setTcpNoDelay(true);
                start(() -> carry(dialer), "connects");
            } catch (IOException ended) {
                return;
            }
        }
    }

    private void carry(Socket dialer) {
        Connection connection = new Connection(dialer, new Socket(java.net.Proxy.NO_PROXY));
        connections.add(connection);
        connection.open();
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (listener != null) {
                listener.close();
            }
        } catch (IOException e) {
            System.err.println("Cannot close a proxy: " + e.getMessage());
        }
        connections.forEach(Connection::reset);
    }

    private final class Connection {
        private final Socket dialer;
        private final Socket dialed;

        Connection(Socket dialer, Socket dialed) {
            this.dialer = dialer;
            this.dialed = dialed;
        }

        void open() {
            try {
                network.passNewConnection(way);
                dialed.setTcpNoDelay(true);
                dialed.connect(target);
            } catch (IOException | InterruptedException refused) {
                network.onBrokerDisconnected(Proxy.this);
                reset();
                return;
            }
            start(() -> pump(dialed, dialer, way.back()), "answers");
            pump(dialer, dialed, way);
        }

        private void pump(Socket from, Socket to, Way theWay) {
            byte[] piece = new byte[PIECE];
            try {
                int bytes;
                while ((bytes = from.getInputStream().read(piece)) >= 0) {
                    // What has arrived together waits together. A delay for each piece would limit the bandwidth.
                    byte[] following = network.isDelayed(theWay) ? readAvailable(from.getInputStream()) : NOTHING;
                    network.pass(theWay);
                    to.getOutputStream().write(piece, 0, bytes);
                    to.getOutputStream().write(following);
                }
                ended(from);
                network.pass(theWay);
                to.shutdownOutput();
                if (from.isOutputShutdown()) {
                    end();
                }
            } catch (IOException | InterruptedException broken) {
                ended(from);
                passed(theWay);
                reset();
            }
        }

        private static byte[] readAvailable(InputStream from) throws IOException {
            ByteArrayOutputStream read = new ByteArrayOutputStream();
            int bytes;
            while ((bytes = Math.min(from.available(), DELAYED_BYTES_MAX - read.size())) > 0) {
                read.write(from.readNBytes(bytes));
            }
            return read.toByteArray();
        }

        /** A reset is held and delayed like data. */
        private void passed(Way theWay) {
            try {
                network.pass(theWay);
            } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
            }
        }

        /** A client that has noticed the end of a broker must be refused when it connects again. */
        private void ended(Socket from) {
            if (from.equals(dialed)) {
                network.onBrokerDisconnected(Proxy.this);
            }
        }

        /** Closes the connection after both sides have ended their streams. */
        private void end() {
            connections.remove(this);
            close(dialer);
            close(dialed);
        }

        private void reset() {
            for (Socket socket : List.of(dialer, dialed)) {
                resetWhenClosed(socket);
            }
            end();
        }

        private void resetWhenClosed(Socket socket) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException closedAlready) {
                connections.remove(this);
            }
        }

        private void close(Socket socket) {
            try {
                socket.close();
            } catch (IOException e) {
                System.err.println("Cannot close a connection: " + e.getMessage());
            }
        }
    }
}
