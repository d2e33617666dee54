package barnabas.client.net;

import akka.util.ByteString;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A fake broker at a real port of the loopback interface, for tests of whole streams. It knows the topic "orders". A
 * request that the test has no response for gets none.
 */
public final class FakeServer implements AutoCloseable {
    public static final Uuid ORDERS = new Uuid(1, 2);

    private final ManualLoop loop = new ManualLoop();
    private final FakeBrokers broker = new FakeBrokers(loop);
    private final ServerSocket server;
    private final int partitions;

    /** @param partitions of the topic */
    public FakeServer(int partitions) throws IOException {
        this.partitions = partitions;
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        broker.listen(server.getLocalPort());
        script(ApiKeys.METADATA, request -> metadata());
        start(this::accept);
    }

    /** The response to Metadata requests, unless the test sets another one. */
    public MetadataResponseData metadata() {
        MetadataResponseData response = TestMetadata.orders(ORDERS, partitions, 1, 5);
        response.brokers()
                .forEach(each ->
                        each.setHost(server.getInetAddress().getHostAddress()).setPort(server.getLocalPort()));
        return response;
    }

    public String bootstrap() {
        return server.getInetAddress().getHostAddress() + ":" + server.getLocalPort();
    }

    /** Sets the response to an API. Null means that the broker stays silent. */
    public FakeServer script(ApiKeys api, Function<ApiMessage, ApiMessage> answer) {
        synchronized (broker) {
            broker.script(api, (port, asked) -> answer.apply(asked.body()));
        }
        return this;
    }

    /** The broker announces this version of a feature as finalized. */
    public FakeServer finalizeFeature(String name, int version) {
        broker.finalizeFeature(name, version);
        return this;
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "fake-broker");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                start(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            Link link = broker.open("h", server.getLocalPort(), new Answers(socket));
            while (!server.isClosed()) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                ByteBuffer whole = ByteBuffer.allocate(Integer.BYTES + frame.length);
                whole.putInt(frame.length).put(frame).flip();
                synchronized (broker) {
                    link.send(ByteString.fromByteBuffer(whole));
                    loop.settle();
                }
            }
        } catch (IOException gone) {
            // The client has disconnected.
        }
    }

    private record Answers(Socket socket) implements Link.Listener {
        @Override
        public void onFrames(List<ByteBuffer> frames) {
            try {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                for (ByteBuffer frame : frames) {
                    out.write(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                            .putInt(frame.remaining())
                            .put(frame)
                            .array());
                }
            } catch (IOException gone) {
                throw new UncheckedIOException(gone);
            }
        }

        @Override
        public void onClosed(String reason) {}

        @Override
        public void onRefused(String reason, Throwable cause) {}
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
