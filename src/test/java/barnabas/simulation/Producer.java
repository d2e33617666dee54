package barnabas.simulation;

/**
 * An idempotent producer. It sends one batch at a time, and repeats it with the same sequence number until it is
 * acknowledged.
 */
final class Producer {
    private static final long TIMEOUT_MS = 700;

    private final int id;
    private final World world;
    private final ReplicaSet replicaSet;
    private int sequence;
    private long attempt;
    private int target;
    private long acked;
    private boolean stopped;

    Producer(int id, World world, ReplicaSet replicaSet) {
        this.id = id;
        this.world = world;
        this.replicaSet = replicaSet;
        this.target = world.index(replicaSet.size());
    }

    void send() {
        if (stopped) {
            return;
        }
        long mine = ++attempt;
        int at = replicaSet.leaderHint(target);
        Request request = new Request(id, sequence, 1 + sequence % 3, answer -> onAnswer(mine, answer));
        world.after(
                world.between(0, 3),
                () -> replicaSet.node(at).process(() -> {
                    Node node = replicaSet.node(at);
                    node.toReplica(() -> node.driver().produce(request));
                }));
        world.after(TIMEOUT_MS, () -> {
            if (mine == attempt) {
                again();
            }
        });
    }

    private void again() {
        target = world.index(replicaSet.size());
        send();
    }

    private void onAnswer(long of, Request.Answer answer) {
        if (answer == Request.Answer.OUT_OF_ORDER) {
            replicaSet.history().outOfOrder(new Request(id, sequence, 1, any -> {}));
        }
        if (of != attempt) {
            return; // the answer to an earlier attempt
        }
        attempt++;
        if (answer == Request.Answer.ACKED) {
            sequence++;
            acked++;
            world.after(world.between(5, replicaSet.restMs()), this::send);
        } else {
            world.after(world.between(10, 60), this::again);
        }
    }

    void stop() {
        stopped = true;
    }

    long acked() {
        return acked;
    }
}
