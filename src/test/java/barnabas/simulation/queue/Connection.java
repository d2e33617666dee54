package barnabas.simulation.queue;

import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import barnabas.simulation.World;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A consumer's connection to a broker. Its requests arrive in order, and the broker may notice its end much later. */
final class Connection {
    final long number;

    private final Simulation simulation;
    private final Broker broker;
    private final int brokerStarts;
    private final String member;

    /** The requests whose responses have not reached the consumer. */
    private final Set<Long> unanswered = new TreeSet<>();

    private long lastArrivalMs;
    private boolean isClosed;

    Connection(Simulation simulation, Broker broker, String member) {
        this.simulation = simulation;
        this.broker = broker;
        this.brokerStarts = broker.starts();
        this.member = member;
        this.number = simulation.nextNumber();
    }

    boolean isBroken() {
        return isClosed || broker.starts() != brokerStarts;
    }

    void send(ShareRequest request, Consumer<ShareResponse> reply) {
        arrive(() -> {
            simulation.trace(broker, request);
            List.copyOf(unanswered).forEach(broker::stopWaiting);
            unanswered.add(broker.handle(
                    request,
                    response -> simulation.world.after(simulation.network.delayMs(), () -> {
                        if (!isClosed) {
                            unanswered.remove(response.ticket());
                            reply.accept(response);
                        }
                    })));
        });
    }

    void close() {
        isClosed = true;
        arrive(() -> {
            simulation.trace(broker, "connection=" + number + " ends");
            if (simulation.world.chance(0.7)) {
                unanswered.forEach(ticket -> broker.cancel(ticket, member));
            }
            broker.disconnected(number);
        });
    }

    private void arrive(Runnable atBroker) {
        World world = simulation.world;
        lastArrivalMs = Math.max(lastArrivalMs, world.nowMs() + simulation.network.delayMs());
        world.after(lastArrivalMs - world.nowMs(), () -> {
            if (broker.starts() == brokerStarts) {
                atBroker.run();
            }
        });
    }
}
