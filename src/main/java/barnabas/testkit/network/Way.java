package barnabas.testkit.network;

/**
 * A direction in which data is sent.
 *
 * @param from the broker that sends, {@link #CLIENTS} for all other processes
 * @param to the receiver, likewise
 */
public record Way(int from, int to, Channel channel) {
    public static final int CLIENTS = 0;

    Way back() {
        return new Way(to, from, channel);
    }
}
