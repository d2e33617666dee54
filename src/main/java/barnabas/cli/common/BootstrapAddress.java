package barnabas.cli.common;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.utils.Utils;

/**
 * The address of a broker, from {@code --bootstrap} or from the broker's metadata. In {@code --bootstrap}, an IPv6 host
 * needs brackets.
 */
public record BootstrapAddress(String host, int port) {
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int LARGEST_PORT = 65_535;

    /** Kafka's tools ignore the name of a listener before an address, as in {@code SSL://HOST:PORT}. */
    private static final String LISTENER = "^[\\w-]+://";

    /**
     * Reads the value of {@code --bootstrap}.
     *
     * @throws CommandFailure (usage) if the text is not a comma-separated list of {@code HOST:PORT}
     */
    public static List<BootstrapAddress> parse(String bootstrap) {
        return Arrays.stream(bootstrap.split(",", -1))
                .map(address -> parseOne("--bootstrap", address.strip().replaceFirst(LISTENER, "")))
                .toList();
    }

    /**
     * Reads {@code bootstrap.servers} as Kafka's clients do.
     *
     * @throws CommandFailure (usage) if they would not accept it
     */
    static List<BootstrapAddress> parseSetting(String servers) {
        return Arrays.stream(servers.split(",", 0))
                .map(address -> parseOneOfSetting(address.strip()))
                .toList();
    }

    /** The text that {@link #parse} reads. */
    static String join(List<BootstrapAddress> addresses) {
        return addresses.stream().map(BootstrapAddress::toString).collect(Collectors.joining(", "));
    }

    /**
     * Returns the first address that accepts a connection. Kafka clients would silently retry until they time out, so
     * the command checks this first.
     *
     * @throws CommandFailure if none accepts a connection
     */
    static BootstrapAddress requireReachable(List<BootstrapAddress> addresses) {
        return addresses.stream()
                .filter(BootstrapAddress::accepts)
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed("Nothing answers at " + join(addresses)
                        + ": start a broker with `barnabas start --dev`, or name one with --bootstrap HOST:PORT."));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }

    private static BootstrapAddress parseOneOfSetting(String text) {
        String host = Utils.getHost(text);
        String port = text.substring(text.lastIndexOf(':') + 1);
        String plain = host == null ? text : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        return parseOne(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, plain);
    }

    /** @param source the option or setting that has the text */
    private static BootstrapAddress parseOne(String source, String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        String digits = text.substring(colon + 1);
        boolean bare = host.contains(":") && !(host.startsWith("[") && host.endsWith("]"));
        if (host.isEmpty() || bare || !digits.matches("\\d{1,5}")) {
            throw notAnAddress(source, text);
        }
        int port = Integer.parseInt(digits);
        if (port == 0 || port > LARGEST_PORT) {
            throw notAnAddress(source, text);
        }
        return new BootstrapAddress(host, port);
    }

    private static CommandFailure notAnAddress(String source, String text) {
        return CommandFailure.usage(source + " '" + text + "' is not HOST:PORT, such as 127.0.0.1:9092.");
    }

    /**
     * Connects and closes the connection. Blocks. Throws {@link java.net.UnknownHostException} for an unknown host
     * name.
     */
    public void connect() throws IOException {
        open().close();
    }

    Socket open() throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MS);
            return socket;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    private boolean accepts() {
        try {
            connect();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
