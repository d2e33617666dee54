package barnabas.testkit.process;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Unused TCP ports, which are reserved for this process until it releases them or ends. A broker that got a port may
 * not use it yet, or may be stopped between two runs. A UDP socket with the same number marks the reservation. It
 * disturbs no broker, and all processes on this machine see it.
 */
public final class FreePorts {
    /** Below the ports that the system uses for outgoing connections, and below those of {@code deploy/quickstart}. */
    private static final int MIN = 10_000;

    private static final int RANGE = 10_000;

    private static final Random RANDOM = new Random();
    private static final Map<Integer, DatagramSocket> RESERVATIONS = new HashMap<>();

    private FreePorts() {}

    /** Returns this many different ports. */
    public static synchronized List<Integer> take(int count) {
        List<Integer> ports = new ArrayList<>();
        IOException refusal = null;
        for (int tries = 0; ports.size() < count && tries < RANGE; tries++) {
            int port = MIN + RANDOM.nextInt(RANGE);
            try {
                reserve(port);
                ports.add(port);
            } catch (IOException taken) {
                refusal = taken;
            }
        }
        if (ports.size() < count) {
            release(ports);
            throw new IllegalStateException("No port from " + MIN + " to " + (MIN + RANGE - 1) + " is free.", refusal);
        }
        return List.copyOf(ports);
    }

    /** Call this once, AFTER nothing listens on these ports any more. */
    public static synchronized void release(List<Integer> ports) {
        for (int port : ports) {
            DatagramSocket reservation = RESERVATIONS.remove(port);
            if (reservation != null) {
                reservation.close();
            }
        }
    }

    /** Tries the TCP port only AFTER the reservation. Otherwise it could be in the way of a broker that starts. */
    private static void reserve(int port) throws IOException {
        InetSocketAddress address = LocalBroker.address(port);
        RESERVATIONS.put(port, new DatagramSocket(address));
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
        } catch (IOException inUse) {
            release(List.of(port));
            throw inUse;
        }
    }
}
