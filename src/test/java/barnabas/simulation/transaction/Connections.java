package barnabas.simulation.transaction;

import barnabas.simulation.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * How a client reaches a coordinator. If there is no response in time, it closes the connection and sends the request
 * again over a new one. The first copy may still arrive.
 *
 * @param <R> a request
 */
final class Connections<R> {
    private static final long TIMEOUT_MS = 400;

    /** The numbers that brokers give to their connections. */
    static final class Numbers {
        private final Set<Long> open = new HashSet<>();
        private long last;

        long last() {
            return last;
        }

        /** Whether the client still uses the connection. */
        boolean isOpen(long number) {
            return open.contains(number);
        }

        private long next() {
            open.add(++last);
            return last;
        }
    }

    private static final class Connection {
        final long number;
        boolean isOpen = true;
        long lastArrivalMs;

        Connection(long number) {
            this.number = number;
        }
    }

    private final World world;
    private final Network network;
    private final Server<R> coordinator;
    private final Numbers numbers;
    private final String client;
    private final Map<Integer, Connection> byBroker = new HashMap<>();
    private boolean isClosed;

    Connections(World world, Network network, Server<R> coordinator, Numbers numbers, String client) {
        this.world = world;
        this.network = network;
        this.coordinator = coordinator;
        this.numbers = numbers;
        this.client = client;
    }

    void close() {
        isClosed = true;
        byBroker.values().forEach(connection -> numbers.open.remove(connection.number));
    }

    private void close(int broker, Connection connection) {
        connection.isOpen = false;
        numbers.open.remove(connection.number);
        byBroker.remove(broker, connection);
    }

    /** Sends a request until there is a response that is worth knowing. */
    void ask(int version, R request, Consumer<Object> then) {
        if (isClosed) {
            return;
        }
        int broker = coordinator.broker();
        Connection connection = byBroker.computeIfAbsent(broker, to -> new Connection(numbers.next()));
        boolean[] isOver = new boolean[1];
        Consumer<@Nullable Object> received = response -> {
            if (isOver[0] || !connection.isOpen || isClosed) {
                return;
            }
            isOver[0] = true;
            if (response == null) {
                close(broker, connection);
                world.after(10, () -> ask(version, request, then));
            } else if (isRetriable(errorOf(response))) {
                world.after(world.between(10, 40), () -> ask(version, request, then));
            } else {
                then.accept(response);
            }
        };
        // Requests do not overtake each other on a connection.
        connection.lastArrivalMs = Math.max(connection.lastArrivalMs, world.nowMs() + network.delayMs());
        world.after(
                connection.lastArrivalMs - world.nowMs(),
                () -> coordinator.ask(
                        broker,
                        connection.number,
                        version,
                        client,
                        request,
                        response -> network.deliver(() -> received.accept(response))));
        world.after(TIMEOUT_MS, () -> {
            if (!isOver[0] && !isClosed) {
                isOver[0] = true;
                close(broker, connection);
                ask(version, request, then);
            }
        });
    }

    static Errors errorOf(Object response) {
        return switch (response) {
            case InitProducerIdResponseData init -> Errors.forCode(init.errorCode());
            case EndTxnResponseData end -> Errors.forCode(end.errorCode());
            case AddOffsetsToTxnResponseData added -> Errors.forCode(added.errorCode());
            case TxnOffsetCommitResponseData committed ->
                Errors.forCode(committed.topics().get(0).partitions().get(0).errorCode());
            case OffsetCommitResponseData committed ->
                Errors.forCode(committed.topics().get(0).partitions().get(0).errorCode());
            case OffsetFetchResponseGroup fetched -> Errors.forCode(fetched.errorCode());
            case JoinGroupResponseData joined -> Errors.forCode(joined.errorCode());
            default ->
                Errors.forCode(((AddPartitionsToTxnResponseData) response)
                        .resultsByTopicV3AndBelow()
                        .iterator()
                        .next()
                        .resultsByPartition()
                        .iterator()
                        .next()
                        .partitionErrorCode());
        };
    }

    private static boolean isRetriable(Errors error) {
        return switch (error) {
            case NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    REQUEST_TIMED_OUT,
                    CONCURRENT_TRANSACTIONS -> true;
            default -> false;
        };
    }
}
