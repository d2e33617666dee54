package barnabas.it.cluster;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The proxies between the brokers of a cluster, and between brokers and clients. Data that is held waits as behind an
 * unplugged cable: it is not lost, and connections stay open. If a broker does not listen, its proxy refuses
 * connections too.
 *
 * <p>Each pair of brokers has proxies of its own. All brokers advertise the name {@link #HOST}, and each resolves it to
 * another loopback address. So the address at which a connection arrives shows who has opened it.
 */
final class Network implements AutoCloseable {
    static final String HOST = "brokers.test";

    static final String HOSTS_PROPERTY = "jdk.net.hosts.file";

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final Set<Way> held = ConcurrentHashMap.newKeySet();
    private final Map<Way, Duration> delays = new ConcurrentHashMap<>();
    private final List<Proxy> proxies = new CopyOnWriteArrayList<>();
    private final Object changed = new Object();
    private final Thread watch = new Thread(this::watch, "proxies");
    private volatile boolean closed;

    Network() {
        watch.setDaemon(true);
        watch.start();
    }

    /** The address to which a broker connects. For clients, it is 127.0.0.1. */
    static String addressFor(int dialer) {
        return "127.0.0." + (1 + dialer);
    }

    /** Makes a broker resolve {@link #HOST} to the address of this dialer. */
    static void connect(BrokerProcess broker, int dialer) {
        broker.property(HOSTS_PROPERTY, writeHosts(broker.folder(), dialer).toString());
    }

    /** Writes the file for {@link #HOSTS_PROPERTY}. */
    static Path writeHosts(Path folder, int dialer) {
        try {
            String machine = InetAddress.getLocalHost().getHostName();
            return Files.write(
                    folder.resolve("hosts"),
                    List.of("127.0.0.1 localhost " + machine, addressFor(dialer) + " " + HOST));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Forwards {@code port} at the dialer's address to the broker's port {@code target}, while the broker listens. */
    void proxy(Way way, int port, int target) {
        proxies.add(new Proxy(this, way, new InetSocketAddress(addressFor(way.from()), port), target));
    }

    /** Holds all data from one broker to the other. */
    void hold(int from, int to, Channel... channels) {
        for (Channel channel : channels) {
            held.add(new Way(from, to, channel));
        }
    }

    void holdBoth(int one, int other, Channel... channels) {
        hold(one, other, channels);
        hold(other, one, channels);
    }

    /** Delays all data from one broker to the other. */
    void delay(int from, int to, Duration by, Channel... channels) {
        for (Channel channel : channels) {
            delays.put(new Way(from, to, channel), by);
        }
    }

    /** Releases the held data between two brokers. */
    void release(int one, int other) {
        held.removeIf(way -> (way.from() == one && way.to() == other) || (way.from() == other && way.to() == one));
        synchronized (changed) {
            changed.notifyAll();
        }
    }

    /** Releases the held data, and ends all delays. */
    void heal() {
        delays.clear();
        held.clear();
        synchronized (changed) {
            changed.notifyAll();
        }
    }

    /** Resets the connections between two brokers, at both ends. */
    void reset(int one, int other, Channel... channels) {
        for (Channel channel : channels) {
            Way way = new Way(one, other, channel);
            proxies.forEach(proxy -> proxy.reset(way));
        }
    }

    /** Waits while data in this direction is held or delayed. */
    void pass(Way way) throws InterruptedException {
        Duration delay = delays.get(way);
        if (delay != null) {
            Thread.sleep(delay.toMillis());
        }
        if (!held.contains(way)) {
            return;
        }
        synchronized (changed) {
            while (held.contains(way) && !closed) {
                changed.wait(1000);
            }
        }
    }

    /** Makes proxies refuse connections if their brokers do not listen. A broker that is cut off refuses nothing. */
    synchronized void updateRefusals() throws IOException {
        for (Proxy proxy : proxies) {
            proxy.refuse(!proxy.brokerListens() && !held.contains(proxy.way()));
        }
    }

    /**
     * Kills a broker, and passes on the ends of its connections only AFTER its proxies refuse new ones. Otherwise a
     * proxy would accept the next attempt for the dead broker, and take longer to reset it than an election takes.
     */
    synchronized void kill(BrokerProcess broker) throws InterruptedException {
        broker.kill();
        tryUpdateRefusals();
    }

    /** The broker behind this proxy has ended a connection, and may have ended itself. */
    synchronized void onBrokerDisconnected(Proxy proxy) {
        if (!proxy.isRefusing()) {
            tryUpdateRefusals();
        }
    }

    /** Updates the refusals, and only reports a port that is in use. */
    private void tryUpdateRefusals() {
        try {
            updateRefusals();
        } catch (IOException taken) {
            System.err.println("The port of a proxy is in use: " + taken.getMessage());
        }
    }

    private void watch() {
        try {
            while (!closed) {
                tryUpdateRefusals();
                Thread.sleep(CHECK_INTERVAL.toMillis());
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        heal();
        watch.interrupt();
        List<Proxy> all = new ArrayList<>(proxies);
        all.forEach(Proxy::close);
    }
}
