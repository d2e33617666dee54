package barnabas.simulation.queue;

import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Acknowledgement;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The part of a consumer that fetches from one broker, works on the records, and acknowledges them. */
final class Worker {
    /** By their numbers in the protocol. */
    static final List<Acknowledgement.Type> TYPES = List.of(Acknowledgement.Type.values());

    private final Simulation simulation;
    private final World world;
    private final Broker broker;
    private final String member;
    private final boolean takesWholeBatches;
    /** Like a share source (rule Q39). */
    private final boolean sendsHints;

    private final Map<TopicIdPartition, TreeSet<Long>> held = new LinkedHashMap<>();
    private final Set<TopicIdPartition> inSession = new LinkedHashSet<>();

    /** The partitions for which the broker has said that it does not lead. */
    private final Set<TopicIdPartition> refused = new HashSet<>();

    private Connection connection;
    private int epoch;
    private int unanswered;

    /** Without faults, it works until then at most. */
    private long busyUntilMs;

    private long sentMs;
    private boolean isStopped;
    private boolean knowsOfLastDelivery;

    Worker(Simulation simulation, Broker broker, String member) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.broker = broker;
        this.member = member;
        this.takesWholeBatches = world.chance(0.5);
        this.sendsHints = world.chance(0.3);
        this.connection = new Connection(simulation, broker, member);
    }

    /** Called from time to time, and when its work is done. */
    void act() {
        if (isStopped || world.nowMs() < busyUntilMs) {
            return;
        }
        boolean losesPatience =
                unanswered > 0 && world.nowMs() > sentMs + 500 && simulation.network.isFaulty() && world.chance(0.1);
        if (connection.isBroken() || losesPatience) {
            reconnect();
        }
        if (unanswered == 0 && (epoch == ShareRequest.OPENS || held.isEmpty() || world.chance(0.7))) {
            fetch();
        } else if (!held.isEmpty() && epoch != ShareRequest.OPENS && (unanswered == 0 || world.chance(0.3))) {
            send(epoch++, null, acknowledgements());
        }
    }

    /** The records stay with it. Their locks survive if the new session arrives before the end of the old connection. */
    void reconnect() {
        if (!isStopped) {
            connection.close();
            connection = new Connection(simulation, broker, member);
            epoch = ShareRequest.OPENS;
            unanswered = 0;
        }
    }

    void stop(boolean cleanly) {
        isStopped = true;
        if (cleanly && epoch != ShareRequest.OPENS) {
            send(ShareRequest.CLOSES, null, acknowledgements());
        }
        world.after(world.chance(0.2) ? world.between(0, Network.LATE_MS_MAX) : 0, connection::close);
    }

    private void fetch() {
        if (epoch == ShareRequest.OPENS) {
            inSession.clear();
        }
        List<TopicIdPartition> added = new ArrayList<>();
        List<TopicIdPartition> forgotten = new ArrayList<>();
        for (Partition partition : simulation.partitions) {
            boolean wasRefused = refused.remove(partition.key);
            if (partition.leader().equals(broker) && inSession.add(partition.key)) {
                added.add(partition.key);
            } else if (wasRefused && !partition.leader().equals(broker) && inSession.remove(partition.key)) {
                forgotten.add(partition.key);
            }
        }
        if (!inSession.isEmpty() || !forgotten.isEmpty()) {
            int records = (int) world.between(1, world.chance(0.5) ? 3 : 20);
            int waitMs = world.chance(0.1) ? 0 : (int) world.between(100, sendsHints ? 300 : 1500);
            Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledged =
                    epoch == ShareRequest.OPENS ? Map.of() : acknowledgements();
            send(
                    epoch++,
                    new ShareRequest.Fetch(
                            added, forgotten, records, Integer.MAX_VALUE, waitMs, takesWholeBatches, nextHint()),
                    acknowledged);
        }
    }

    private LastDeliveryHint nextHint() {
        if (!sendsHints) {
            return LastDeliveryHint.NONE;
        }
        return knowsOfLastDelivery && held.isEmpty() ? LastDeliveryHint.REQUEST : LastDeliveryHint.DECLINE;
    }

    private void send(
            int withEpoch,
            ShareRequest.@Nullable Fetch fetch,
            Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledged) {
        ShareRequest request = new ShareRequest(
                member, "User:worker", connection.number, withEpoch, fetch, acknowledged, true, topic -> true);
        sentMs = world.nowMs();
        for (int copies = simulation.network.fails() && world.chance(0.3) ? 2 : 1; copies > 0; copies--) {
            unanswered++;
            connection.send(request, this::onResponse);
        }
    }

    private void onResponse(ShareResponse response) {
        unanswered--;
        knowsOfLastDelivery = response.hint() != LastDeliveryHint.NONE;
        if (!response.outcome().succeeded()) {
            epoch = ShareRequest.OPENS;
        }
        response.partitions().forEach((key, result) -> {
            if (result.error() == Errors.NOT_LEADER_OR_FOLLOWER) {
                refused.add(key);
            }
            result.delivered()
                    .forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                            .forEach(held.computeIfAbsent(key, none -> new TreeSet<>())::add));
        });
        long workMs = held.isEmpty() || !simulation.network.isFaulty()
                ? 1
                : world.between(1, world.chance(0.04) ? 2500 : simulation.workMsMax);
        busyUntilMs = world.nowMs() + workMs;
        world.after(workMs, this::act);
    }

    private Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledgements() {
        Map<TopicIdPartition, List<Acknowledgement.Batch>> all = new LinkedHashMap<>();
        held.forEach((key, offsets) -> {
            List<Acknowledgement.Batch> batches = new ArrayList<>();
            Acknowledgement.Type ofAll = world.chance(0.5) ? anyType() : null;
            for (long offset : List.copyOf(offsets)) {
                if (!simulation.network.isFaulty() || world.chance(0.9)) {
                    Acknowledgement.Type type = ofAll == null ? anyType() : ofAll;
                    append(batches, offset, (byte) TYPES.indexOf(type));
                    if (type != Acknowledgement.Type.RENEW) {
                        offsets.remove(offset);
                    }
                }
            }
            if (!batches.isEmpty()) {
                all.put(key, batches);
            }
        });
        held.values().removeIf(Set::isEmpty);
        return all;
    }

    private Acknowledgement.Type anyType() {
        if (!simulation.network.isFaulty() || !world.chance(simulation.failureRate)) {
            return Acknowledgement.Type.ACCEPT;
        }
        return world.chance(0.5) ? Acknowledgement.Type.RELEASE : TYPES.get(world.index(TYPES.size()));
    }

    /** A batch has one type for all its offsets, or one for each. */
    private static void append(List<Acknowledgement.Batch> batches, long offset, byte type) {
        Acknowledgement.Batch last = batches.isEmpty() ? null : batches.getLast();
        if (last == null || last.last() + 1 != offset) {
            batches.add(new Acknowledgement.Batch(offset, offset, List.of(type)));
            return;
        }
        List<Byte> types = new ArrayList<>(last.types());
        if (!types.equals(List.of(type))) {
            while (types.size() < offset - last.first()) {
                types.add(types.get(0));
            }
            types.add(type);
        }
        batches.set(batches.size() - 1, new Acknowledgement.Batch(last.first(), offset, types));
    }
}
