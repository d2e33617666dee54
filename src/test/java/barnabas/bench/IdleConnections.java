package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.it.ProcessMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** Measures the memory of connections that have asked for the API versions and are idle since. */
record IdleConnections(int count) implements Exercise {
    /** A broker accepts only a few thousand connections from one address. */
    private static final int PER_ADDRESS = 2_500;

    @Override
    public Outcome turn(Bout bout) throws Exception {
        SSLContext context = bout.cluster().tls().context();
        List<Socket> open = new ArrayList<>();
        try {
            TlsClient.connect(bout.cluster(), context, InetAddress.getLoopbackAddress())
                    .close();
            double before = liveBytes(bout);
            for (int i = 0; i < count; i++) {
                byte[] from = {127, 0, 0, (byte) (1 + i / PER_ADDRESS)};
                open.add(TlsClient.connect(bout.cluster(), context, InetAddress.getByAddress(from)));
            }
            Map<Figure, Double> figures = new EnumMap<>(Figure.class);
            figures.put(Figure.CONNECTION_MEMORY, (liveBytes(bout) - before) / count / 1000);
            return Outcome.of(figures, "", List.of());
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    /** The size of all objects on the heap, after a full collection. */
    private static double liveBytes(Bout bout) throws IOException, InterruptedException {
        return ProcessMemory.of(bout.pids().get(0)).heap();
    }
}
