package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.coordinator.group.SimulatedGroups;
import barnabas.group.Answer;
import barnabas.group.Caller;
import barnabas.group.ConsumerSettings;
import barnabas.group.GroupInput;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.GroupView;
import barnabas.group.Groups;
import barnabas.group.ShareStateRequest;
import barnabas.group.Step;
import barnabas.group.Topics;
import barnabas.group.Write;
import barnabas.model.FeatureLevel;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Deliveries;
import barnabas.records.LogRecord;
import barnabas.simulation.World;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Runs the real {@link Groups} on a log of encoded records. As on a broker, one append is under way at a time. */
final class Coordinator {
    private static final Duration SESSION = Duration.ofSeconds(2);
    private static final Duration HEARTBEAT = Duration.ofMillis(300);
    private static final ConsumerSettings MEMBERS = ConsumerSettings.ofShareGroups(
            SESSION,
            new ConsumerSettings.Range(SESSION, SESSION),
            HEARTBEAT,
            new ConsumerSettings.Range(HEARTBEAT, HEARTBEAT),
            HEARTBEAT,
            200);

    private record Asked(GroupInput request, Consumer<Object> reply) {}

    private record OneTopic(Topics.Topic topic) implements Topics {
        @Override
        public Topics.@Nullable Topic named(String name) {
            return topic.name().equals(name) ? topic : null;
        }

        @Override
        public Topics.@Nullable Topic of(Uuid id) {
            return topic.id().equals(id) ? topic : null;
        }

        @Override
        public Set<String> names() {
            return Set.of(topic.name());
        }
    }

    private final Simulation simulation;
    private final World world;
    private final Topics topics;
    private final Map<Long, Asked> asked = new TreeMap<>();
    private final List<Write> queued = new ArrayList<>();
    private List<Write> underWay = List.of();
    private List<LogRecord> log = new ArrayList<>();
    private Groups groups;
    private boolean serves;
    private long ailsUntilMs;
    private int epoch;
    private long numbers;

    Coordinator(Simulation simulation, int partitions) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.topics = new OneTopic(
                new Topics.Topic(Simulation.TOPIC_ID, Simulation.TOPIC, Collections.nCopies(partitions, Set.of())));
        this.groups = load();
    }

    /** Sends a request over the network. The reply comes once: with the response, or with an error after a timeout. */
    void call(GroupInput request, Consumer<Object> reply) {
        call(request, 0, reply);
    }

    /** The same over a link that is stalled for so long. */
    void call(GroupInput request, long stalledMs, Consumer<Object> reply) {
        CompletableFuture<Object> response = new CompletableFuture<>();
        Consumer<Object> once = answer -> {
            if (response.complete(answer)) {
                reply.accept(answer);
            }
        };
        Network network = simulation.network;
        world.after(
                stalledMs,
                () -> network.deliver(() -> ask(request, answer -> network.deliver(() -> once.accept(answer)))));
        if (network.isFaulty()) {
            world.after(
                    stalledMs + world.between(30, world.chance(0.2) ? 6000 : 300),
                    () -> once.accept(request.refused(Errors.COORDINATOR_NOT_AVAILABLE)));
        }
    }

    private void ask(GroupInput request, Consumer<Object> reply) {
        if (!serves) {
            reply.accept(request.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        long ticket = ++numbers;
        asked.put(ticket, new Asked(request, reply));
        carryOut(
                request instanceof ShareStateRequest ofLeader
                        ? groups.on(ticket, ofLeader)
                        : groups.on(
                                new Caller(ticket, (short) 1, "client", "host", topic -> true),
                                (GroupRequest) request,
                                simulation.wallMs()));
    }

    void tick() {
        if (serves && groups.dueMs() <= simulation.wallMs()) {
            carryOut(groups.onTime(simulation.wallMs(), true));
        }
    }

    private void carryOut(Step step) {
        step.answers().forEach(this::answer);
        queued.addAll(step.writes());
        appendNext();
    }

    private void answer(Answer answer) {
        simulation.countIf(answer.response() == Errors.INVALID_REQUEST, Situation.OUTDATED_SAVE);
        Objects.requireNonNull(asked.remove(answer.ticket())).reply().accept(answer.response());
    }

    private void refuse(long ticket, Errors error) {
        answer(new Answer(
                ticket, Objects.requireNonNull(asked.get(ticket)).request().refused(error)));
    }

    private void appendNext() {
        if (underWay.isEmpty() && !queued.isEmpty()) {
            underWay = List.copyOf(queued);
            queued.clear();
            int began = epoch;
            world.after(simulation.network.fails() || isAiling() ? world.between(10, 300) : world.between(1, 4), () -> {
                if (epoch == began) {
                    appended();
                }
            });
        }
    }

    /** Appends are slow for a while, and half of them fail. */
    void ail(long forMs) {
        ailsUntilMs = world.nowMs() + forMs;
    }

    private boolean isAiling() {
        return world.nowMs() < ailsUntilMs;
    }

    private void appended() {
        if (simulation.network.fails() && world.chance(0.3)) {
            failOver();
            return;
        }
        boolean fails = simulation.network.fails() || (isAiling() && world.chance(0.5));
        simulation.countIf(fails, Situation.FAILED_WRITE);
        for (Write write : underWay) {
            if (fails) {
                write.answersOnCommit().forEach(answer -> refuse(answer.ticket(), Errors.COORDINATOR_NOT_AVAILABLE));
                carryOut(groups.failed(write, Errors.COORDINATOR_NOT_AVAILABLE, simulation.wallMs()));
            } else {
                commit(write);
                write.answersOnCommit().forEach(this::answer);
                carryOut(groups.committed(write, 0, simulation.wallMs()));
            }
        }
        underWay = List.of();
        checkStates(groups);
        appendNext();
    }

    private void commit(Write write) {
        write.records().forEach(record -> log.add(SimulatedGroups.encode(record)));
        simulation.store.committed(write);
    }

    /** Another broker loads the groups. Nobody learns whether the append under way was committed. */
    void failOver() {
        simulation.countIf(!underWay.isEmpty(), Situation.UNKNOWN_WRITE);
        if (world.chance(0.5)) {
            underWay.forEach(this::commit);
        }
        underWay = List.of();
        queued.clear();
        serves = false;
        List.copyOf(asked.keySet()).forEach(ticket -> refuse(ticket, Errors.NOT_COORDINATOR));
        int began = ++epoch;
        world.after(world.between(1, world.chance(0.05) ? 6000 : 200), () -> {
            if (epoch == began) {
                takeOver();
            }
        });
    }

    void takeOver() {
        compact(world.index(log.size() + 1));
        groups = load();
        checkStates(groups);
        serves = true;
        carryOut(groups.onFeatureLevel(FeatureLevel.NEWEST));
        simulation.brokers.forEach(
                broker -> simulation.network.deliver(() -> broker.tell(Deliveries::onCoordinatorFound)));
    }

    /** Keeps the newest record of each key among the first ones. */
    private void compact(int records) {
        Map<@Nullable ByteBuffer, LogRecord> newest = new LinkedHashMap<>();
        for (LogRecord record : log.subList(0, records)) {
            newest.remove(record.key());
            newest.put(record.key(), record);
        }
        if (world.chance(0.5)) {
            newest.values().removeIf(record -> record.value() == null);
        }
        List<LogRecord> compacted = new ArrayList<>(newest.values());
        compacted.addAll(log.subList(records, log.size()));
        log = compacted;
    }

    private Groups load() {
        Groups loaded = new Groups(
                GroupSettings.DEFAULTS,
                (type, group) -> MEMBERS,
                () -> "id" + ++numbers,
                () -> ++numbers,
                () -> topics);
        log.forEach(record -> loaded.replay(SimulatedGroups.decode(record)));
        loaded.serve(simulation.wallMs());
        return loaded;
    }

    private void checkStates(Groups of) {
        GroupView view = of.view(Simulation.GROUP);
        Map<TopicIdPartition, ShareState> states = view == null ? Map.of() : view.shares();
        require(
                states.equals(simulation.store.states()),
                "QI7: the coordinator has other states than were committed",
                states);
    }
}
