package barnabas.testkit.network;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * Finds out again and again whether a broker listens at a port. It tries to bind the port, which the broker does not
 * notice. With SO_REUSEADDR, Linux lets a broker that starts at this moment have the port all the same. Other systems
 * would refuse the broker. There, the probe connects instead, until the broker is seen to listen.
 */
final class ListenerProbe {
    private static final int CONNECT_MS_MAX = 1000;

    private final InetSocketAddress address;
    private final boolean isLinux;
    private boolean wasListening;

    ListenerProbe(InetSocketAddress address, boolean isLinux) {
        this.address = address;
        this.isLinux = isLinux;
    }

    synchronized boolean isListening() throws IOException {
        wasListening = (isLinux || wasListening) ? isPortTaken() : acceptsConnection();
        return wasListening;
    }

    private boolean isPortTaken() throws IOException {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
            return false;
        } catch (BindException inUse) {
            return true;
        }
    }

    private boolean acceptsConnection() throws IOException {
        try (Socket probe = new Socket(java.net.Proxy.NO_PROXY)) {
            probe.connect(address, CONNECT_MS_MAX);
            return true;
        } catch (ConnectException | SocketTimeoutException notYet) {
            return false;
        }
    }
}
