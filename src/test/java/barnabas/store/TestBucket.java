package barnabas.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.model.Secret;
import barnabas.testkit.process.LocalBroker;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A bucket in this process that can have a bad day: it can be slow, narrow and throttling, and can refuse single
 * objects. It keeps its objects in a directory, and checks no signature. {@link S3Server} is a real server.
 */
public final class TestBucket implements AutoCloseable {
    private static final String NAME = "records";
    private static final int PACKET_BYTES = 16 << 10;

    private record Refusal(Predicate<String> ofKeys, int status, String code) {}

    private final Path folder;
    private final ObjectStore objects;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong downloadedBytes = new AtomicLong();
    private volatile Duration delay = Duration.ZERO;
    private volatile long bytesPerSecond = Long.MAX_VALUE;
    private volatile Refusal refusal;
    private long linkFreeNanos = System.nanoTime();

    public TestBucket(Path folder) throws IOException {
        this.folder = folder;
        this.objects = new DirectoryStore(Files.createDirectories(folder.resolve("objects")));
        this.server = HttpServer.create(LocalBroker.address(0), 0);
        server.setExecutor(threads);
        server.createContext("/" + NAME, this::answer);
        server.start();
    }

    /** The settings of a broker whose store this is. */
    public String settings() {
        return "tiering { store = \"s3://%s\", s3 { endpoint = \"%s\", access-key = id, secret-key = secret } }"
                .formatted(NAME, endpoint());
    }

    /** The same as a file, for {@code barnabas remote}. */
    public Path configFile() throws IOException {
        return Files.writeString(folder.resolve("bucket.conf"), "barnabas." + settings());
    }

    public ObjectStore open() {
        var keys = new StoreLocation.AccessKeys(new Secret("id"), new Secret("secret"), null);
        return new StoreLocation.Bucket(NAME, "", endpoint(), "us-east-1", true, null, keys, null, null).open();
    }

    private URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The objects, without the bucket's faults. */
    public ObjectStore objects() {
        return objects;
    }

    /** Each answer begins so late. */
    public void delay(Duration length) {
        delay = length;
    }

    /** All downloads share a link of this speed. */
    public void narrow(long linkBytesPerSecond) {
        bytesPerSecond = linkBytesPerSecond;
    }

    public void throttle() {
        refuse(any -> true, 503, "SlowDown");
    }

    /** Listings have the empty key. */
    public void refuse(Predicate<String> keys, int status, String code) {
        refusal = new Refusal(keys, status, code);
    }

    public void heal() {
        delay = Duration.ZERO;
        bytesPerSecond = Long.MAX_VALUE;
        refusal = null;
    }

    /** The bytes of objects that have passed the link. */
    public long downloadedBytes() {
        return downloadedBytes.get();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String key = exchange.getRequestURI().getPath().replaceFirst("^/" + NAME + "/?", "");
            waitUntil(System.nanoTime() + delay.toNanos());
            Refusal now = refusal;
            if (now != null && now.ofKeys().test(key)) {
                sendError(exchange, now.status(), now.code());
            } else if (exchange.getRequestMethod().equals("PUT")) {
                objects.put(key, ObjectStore.Content.of(body));
                exchange.sendResponseHeaders(200, -1);
            } else if (exchange.getRequestMethod().equals("DELETE")) {
                objects.delete(key);
                exchange.sendResponseHeaders(204, -1);
            } else if (key.isEmpty()) {
                sendText(exchange, 200, listing(exchange.getRequestURI().getRawQuery()));
            } else {
                sendRange(exchange, key);
            }
        }
    }

    private String listing(String query) throws StoreException {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] parts = (parameter + "=").split("=", -1);
            parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        String prefix = Objects.toString(parameters.get("prefix"), "");
        ObjectStore.Children found = parameters.containsKey("delimiter")
                ? objects.children(prefix)
                : new ObjectStore.Children(objects.list(prefix), List.of());
        StringBuilder xml = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
        found.objects()
                .forEach(object ->
                        xml.append("<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified></Contents>"
                                .formatted(object.key(), object.sizeBytes(), Instant.ofEpochMilli(object.storedMs()))));
        found.folders().forEach(below -> xml.append("<CommonPrefixes><Prefix>" + below + "</Prefix></CommonPrefixes>"));
        return xml + "</ListBucketResult>";
    }

    private void sendRange(HttpExchange exchange, String key) throws IOException {
        String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]", -1);
        long first = Long.parseLong(range[1]);
        ByteBuffer bytes;
        try {
            bytes = objects.get(key, first, (int) (Long.parseLong(range[2]) - first + 1));
        } catch (MissingObjectException missing) {
            sendError(exchange, 404, "NoSuchKey");
            return;
        }
        if (!bytes.hasRemaining()) {
            sendError(exchange, 416, "InvalidRange");
            return;
        }
        exchange.getResponseHeaders().add("Content-Range", "bytes " + first + "-" + (first + bytes.limit() - 1) + "/*");
        exchange.sendResponseHeaders(206, bytes.limit());
        OutputStream out = exchange.getResponseBody();
        while (bytes.hasRemaining()) {
            byte[] packet = new byte[Math.min(PACKET_BYTES, bytes.remaining())];
            bytes.get(packet);
            waitUntil(reserveLink(packet.length));
            // Counted first, because a test may ask for the count as soon as the client has the last packet.
            downloadedBytes.addAndGet(packet.length);
            out.write(packet);
            out.flush();
        }
    }

    /** Returns when these bytes will have passed. A thread that wakes a little late does not slow the link down. */
    private synchronized long reserveLink(int bytes) {
        long lateNanos = Duration.ofMillis(5).toNanos();
        linkFreeNanos =
                Math.max(linkFreeNanos, System.nanoTime() - lateNanos) + 1_000_000_000L * bytes / bytesPerSecond;
        return linkFreeNanos;
    }

    private static void waitUntil(long nanos) {
        while (nanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    private static void sendError(HttpExchange exchange, int status, String code) throws IOException {
        sendText(exchange, status, "<Error><Code>" + code + "</Code></Error>");
    }

    private static void sendText(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
