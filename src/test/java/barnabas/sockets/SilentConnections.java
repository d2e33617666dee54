package barnabas.sockets;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Connections to ports of this machine that never authenticate. */
public final class SilentConnections implements AutoCloseable {
    private final List<SocketChannel> sockets = new ArrayList<>();

    /** Opens further connections. Each sends {@code first}, and nothing after it. */
    public SilentConnections open(int port, int count, byte... first) throws IOException {
        for (int i = 0; i < count; i++) {
            SocketChannel socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            sockets.add(socket);
            socket.write(ByteBuffer.wrap(first));
            socket.configureBlocking(false);
        }
        return this;
    }

    /** How many of them the other side has not closed. */
    public int stillOpen() throws IOException {
        List<SocketChannel> open = new ArrayList<>();
        for (SocketChannel socket : sockets) {
            if (hasEnded(socket)) {
                socket.close();
            } else {
                open.add(socket);
            }
        }
        sockets.clear();
        sockets.addAll(open);
        return open.size();
    }

    private static boolean hasEnded(SocketChannel socket) {
        ByteBuffer answer = ByteBuffer.allocate(1000);
        try {
            int read;
            do {
                read = socket.read(answer.clear());
            } while (read > 0);
            return read < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel socket : sockets) {
            socket.close();
        }
    }
}
