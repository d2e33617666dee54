package barnabas.consensus;

import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/** A single replica under test. Tests give it inputs one by one, and look at its last output. */
final class Bench {
    static final ReplicaId ONE = replica(1);
    static final ReplicaId TWO = replica(2);
    static final ReplicaId THREE = replica(3);
    static final Membership ALL = new Membership(List.of(ONE, TWO, THREE));

    final FakeLinks links = new FakeLinks();
    final RaftNode replica;
    long nowMs = 10_000;
    long diskAnswers;
    Output last;

    private Bench(RestoredState opened, Rules rules) {
        links.watchedSinceMs = nowMs;
        replica = new RaftNode(opened, Settings.DEFAULT, rules);
    }

    static ReplicaId replica(int broker) {
        return new ReplicaId(new BrokerId(broker), new UUID(7, broker));
    }

    /** Opens replica 1. Its log has one batch of ten records for each given epoch, and is committed up to an offset. */
    static Bench open(Membership membership, LogIntegrity integrity, long committed, int... epochs) {
        return open(new Rules(), membership, integrity, committed, epochs);
    }

    static Bench open(Rules rules, Membership membership, LogIntegrity integrity, long committed, int... epochs) {
        TreeMap<Long, Integer> starts = new TreeMap<>();
        for (int i = 0; i < epochs.length; i++) {
            if (i == 0 || epochs[i] != epochs[i - 1]) {
                starts.put(i * 10L, epochs[i]);
            }
        }
        int last = Arrays.stream(epochs).max().orElse(0);
        return new Bench(
                new RestoredState(
                        ONE,
                        new HardState(last, null, Starts.ZERO),
                        Position.START,
                        epochs.length * 10L,
                        starts,
                        committed,
                        membership,
                        new TreeMap<>(),
                        integrity),
                rules);
    }

    /** One of three voters. It may vote, because its first second has passed, and it is connected to the others. */
    static Bench follower(long committed, int... epochs) {
        Bench bench = open(ALL, LogIntegrity.SOUND, committed, epochs);
        bench.on(new Input.MinInsync(1));
        bench.nowMs += 1000;
        bench.links.alive.add(TWO.broker());
        bench.links.alive.add(THREE.broker());
        return bench;
    }

    /** A leader. Replica 2 has elected it in the epoch after the last one of its log. */
    static Bench leader(long committed, int... epochs) {
        Bench bench = follower(committed, epochs);
        bench.on(new Input.Tick());
        int term = bench.replica.status(bench.context()).term() + 1;
        bench.receive(new Message.VoteReply(TWO, ONE, term - 1, term, true, true, true, Starts.ZERO));
        bench.stored();
        bench.links.announced = term;
        bench.receive(new Message.VoteReply(TWO, ONE, term, term, false, true, true, Starts.ZERO));
        return bench;
    }

    StepContext context() {
        return new StepContext(nowMs, 0, links, diskAnswers);
    }

    Output on(Input input) {
        last = replica.on(input, context());
        return last;
    }

    Output receive(Message message) {
        return on(new Input.Received(message, 1));
    }

    /** Reports that the state of the last output is stored. */
    Output stored() {
        return on(new Input.StateStored(last.store() == null ? 1 : last.store().sequence()));
    }

    /** Reports that the log is written and flushed up to an offset. */
    Output flushed(long generation, long endOffset) {
        on(new Input.Written(generation, endOffset));
        return on(new Input.Flushed(generation, endOffset));
    }

    Message.AppendReply ack(ReplicaId from, int term, long offset) {
        return new Message.AppendReply(from, ONE, term, offset, true, offset, Position.START, true, 0, Starts.ZERO);
    }

    static Message.Append append(int term, Position previous, long commit, Batch... batches) {
        return new Message.Append(TWO, ONE, term, previous, List.of(batches), commit, 1000, Starts.ZERO);
    }

    static Batch batch(int epoch, long base, long next) {
        return new Batch(epoch, base, next, Control.DATA);
    }

    RaftNode.Status status() {
        return replica.status(context());
    }

    <M extends Message> List<M> sent(Class<M> kind) {
        return last.messages().stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
