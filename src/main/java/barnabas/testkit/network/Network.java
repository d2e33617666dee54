package barnabas.testkit.network;

import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.LocalBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The proxies between the brokers of a cluster, and between brokers and clients. Data that is held waits as behind an
 * unplugged cable: it is not lost, and connections stay open. If a broker does not listen, its proxy refuses
 * connections too.
 *
 * <p>Each pair of brokers has proxies of its own. All brokers advertise the name {@link #HOST}, and each resolves it to
 * another loopback address. So the address at which a connection arrives shows who has opened it.
 */
public final class Network implements AutoCloseable {
    public static final String HOST = "brokers.test";

    public static final String HOSTS_PROPERTY = "jdk.net.hosts.file";

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final Set<Way> held = ConcurrentHashMap.newKeySet();
    private final Set<Way> heldNewConnections = ConcurrentHashMap.newKeySet();
    private final Map<Way, Duration> delays = new ConcurrentHashMap<>();
    private final List<Proxy> proxies = new CopyOnWriteArrayList<>();
    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final Object changed = new Object();
    private final Thread watch = new Thread(this::watch, "barnabas-proxies");
    private volatile boolean closed;

    public Network() {
        watch.setDaemon(true);
        watch.start();
    }

    /** The address to which a broker connects. For clients, it is 127.0.0.1. */
    static String addressFor(int dialer) {
        return "127.0.0." + (1 + dialer);
    }

    /**
     * Makes all other brokers of a cluster reach this one through proxies. Call this BEFORE it is launched, and only if
     * no {@link #missingAddresses address is missing}.
     */
    public void addProxiesFor(LocalBroker broker, int id, int brokers) {
        List<Integer> taken = FreePorts.take(2);
        ports.addAll(taken);
        broker.set("cluster { host = " + HOST + ", port = " + taken.get(0) + " }");
        broker.set("cluster { bind-host = " + LocalBroker.HOST + ", bind-port = " + broker.clusterPort() + " }");
        broker.set("replication.port = " + taken.get(1));
        broker.set(
                "replication { bind-host = " + LocalBroker.HOST + ", bind-port = " + broker.replicationPort() + " }");
        setDialer(broker, id);
        for (int dialer = Way.CLIENTS; dialer <= brokers; dialer++) {
            proxy(new Way(dialer, id, Channel.CLUSTER), taken.get(0), broker.clusterPort());
            proxy(new Way(dialer, id, Channel.LINK), taken.get(1), broker.replicationPort());
        }
    }

    /**
     * The addresses that the proxies of so many brokers need, and that this machine lacks. Linux has all of 127.0.0.0/8.
     * Other systems have only 127.0.0.1, unless somebody adds more.
     */
    public static List<String> missingAddresses(int brokers) {
        return addresses(brokers).filter(address -> !canBind(address)).toList();
    }

    /** Sentences for a user whose machine lacks addresses. */
    public static String howToAddAddresses(int brokers) {
        return """
                These commands add the addresses until the machine restarts:
                  macOS: for address in %s; do sudo ifconfig lo0 alias $address up; done
                  Linux: sudo ip address add 127.0.0.2/8 dev lo
                """.formatted(addresses(brokers).collect(Collectors.joining(" ")));
    }

    private static Stream<String> addresses(int brokers) {
        return IntStream.rangeClosed(1, brokers).mapToObj(Network::addressFor);
    }

    private static boolean canBind(String address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    /** Makes a broker resolve {@link #HOST} to the address of this dialer. */
    public static void setDialer(LocalBroker broker, int dialer) {
        broker.setProperty(
                HOSTS_PROPERTY,
                broker.folder().relativize(writeHosts(broker.folder(), dialer)).toString());
    }

    /** Writes the file for {@link #HOSTS_PROPERTY}. */
    public static Path writeHosts(Path folder, int dialer) {
        try {
            return Files.write(
                    folder.resolve("hosts"),
                    List.of("127.0.0.1 localhost " + machineName(), addressFor(dialer) + " " + HOST));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if this machine cannot resolve its own name, as in some containers. */
    private static String machineName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return "";
        }
    }

    /** Forwards {@code port} at the dialer's address to the broker's port {@code target}, while the broker listens. */
    public void proxy(Way way, int port, int target) {
        proxies.add(new Proxy(this, way, new InetSocketAddress(addressFor(way.from()), port), target));
    }

    /** Holds all data from one broker to the other. */
    public void hold(int from, int to, Channel... channels) {
        for (Channel channel : channels) {
            held.add(new Way(from, to, channel));
        }
    }

    public void holdBoth(int one, int other, Channel... channels) {
        hold(one, other, channels);
        hold(other, one, channels);
    }

    /** Holds the connections that one broker opens to the other from now on. Those that are open keep working. */
    public void holdNewConnections(int from, int to, Channel channel) {
        heldNewConnections.add(new Way(from, to, channel));
    }

    /** Ends {@link #holdNewConnections} for all brokers. */
    public void releaseNewConnections() {
        heldNewConnections.clear();
        wakeProxies();
    }

    /** Delays all data from one broker to the other. */
    public void delay(int from, int to, Duration by, Channel... channels) {
        for (Channel channel : channels) {
            delays.put(new Way(from, to, channel), by);
        }
    }

    /** Releases the held data between two brokers. */
    public void release(int one, int other) {
        held.removeIf(way -> (way.from() == one && way.to() == other) || (way.from() == other && way.to() == one));
        wakeProxies();
    }

    /** Releases the held data and connections, and ends all delays. */
    public void heal() {
        delays.clear();
        held.clear();
        heldNewConnections.clear();
        wakeProxies();
    }

    private void wakeProxies() {
        synchronized (changed) {
            changed.notifyAll();
        }
    }

    /** Resets the connections between two brokers, at both ends. */
    public void reset(int one, int other, Channel... channels) {
        for (Channel channel : channels) {
            Way way = new Way(one, other, channel);
            proxies.forEach(proxy -> proxy.reset(way));
        }
    }

    /** Waits while a new connection in this direction is held or delayed. Its handshake needs both directions. */
    void passNewConnection(Way way) throws InterruptedException {
        awaitRelease(heldNewConnections, way);
        pass(way);
        pass(way.back());
    }

    boolean isDelayed(Way way) {
        return delays.containsKey(way);
    }

    /** Waits while data in this direction is held or delayed. */
    void pass(Way way) throws InterruptedException {
        Duration delay = delays.get(way);
        if (delay != null) {
            Thread.sleep(delay.toMillis());
        }
        awaitRelease(held, way);
    }

    private void awaitRelease(Set<Way> holds, Way way) throws InterruptedException {
        if (!holds.contains(way)) {
            return;
        }
        synchronized (changed) {
            while (holds.contains(way) && !closed) {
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
    public synchronized void kill(LocalBroker broker) {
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
        proxies.forEach(Proxy::close);
        FreePorts.release(ports);
        ports.clear();
    }
}
