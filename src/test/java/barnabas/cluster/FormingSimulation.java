package barnabas.cluster;

import barnabas.cluster.BootstrapPromise.Reply;
import barnabas.cluster.BootstrapPromise.Request;
import barnabas.cluster.BootstrapPromise.Step;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how brokers with the same list of seeds start. A random seed determines everything. Messages are lost,
 * delayed, duplicated and reordered. Processes start slowly, crash, come back without their state, and freeze. Clocks
 * jump, and connections fail for a while. In the end, all brokers that run and can reach each other must form one
 * cluster.
 */
final class FormingSimulation {
    /** Which faults happen in addition to lost, late and duplicated messages, slow starts and restarts. */
    enum Kind {
        /** No broker is silent for long, so there is never a second cluster. */
        CALM,
        /** Two brokers never reach each other, but the others reach both. There is never a second cluster either. */
        APART,
        /** Broken connections, frozen processes and jumping clocks. There may be a second cluster for a while. */
        ROUGH
    }

    /** Creates the object that decides for one process. */
    interface Rules {
        BootstrapPromise of(String self, int required, LongBinaryOperator pauses);
    }

    static final Rules REAL = BootstrapPromise::new;

    /** A broker that tries to join a dead one gives up after 15 s, as Akka does, and starts again. */
    private static final long FORMED_WITHIN_MS = 45_000;

    private static final String[] NAMES = {"a", "b", "c", "d", "e"};
    private static final long JOIN_MAX_MS = 15_000;
    private static final long LOOK_MS = 250;
    private static final long LOOK_OUTSIDE_EVERY_MS = 5000;
    private static final long OUTSIDE_MAX_MS = 2000;

    /** How long Akka's failure detector trusts a silent member. */
    private static final long TRUSTED_MS = 3000;

    /** The fault that separates one broker from all others. */
    private static final int ISOLATED = 7;

    private static final long STABLE_MS = 11_000;

    /** An Akka cluster. All members share this object, even while they cannot reach each other. */
    private static final class Membership {
        private final Set<Broker> members = new HashSet<>();
    }

    private final class Broker {
        private final int id;
        private final BootstrapPromise promise;
        private final Map<String, SeedStates.@Nullable Answer> answers = new HashMap<>();
        private @Nullable Membership membership;
        private boolean listens;
        private boolean answersHttp;
        private boolean asks;
        private boolean decided;
        private boolean ended;
        private long endedMs;
        private long frozenUntilMs;
        private long clockMs;

        Broker(int id) {
            this.id = id;
            this.promise = rules.of(name(id), size / 2 + 1, FormingSimulation.this::pause);
            for (int seed = 0; seed < size; seed++) {
                answers.put(name(seed), null);
            }
        }

        long nowMs() {
            return world.nowMs() + clockMs;
        }

        /** Runs a task now, or when the process is no longer frozen. */
        void run(Runnable what) {
            if (ended) {
                return;
            }
            if (world.nowMs() < frozenUntilMs) {
                world.after(frozenUntilMs - world.nowMs(), () -> run(what));
            } else {
                what.run();
            }
        }

        void start() {
            world.after(world.between(0, 800), () -> run(() -> listens = true));
            world.after(
                    world.between(800, 2000),
                    () -> run(() -> {
                        answersHttp = true;
                        look();
                    }));
        }

        /** Cluster Bootstrap asks the seeds until this process begins a cluster or joins one. */
        private void look() {
            if (decided) {
                return;
            }
            List<String> doubtful = promise.takeSeedsToProbe(nowMs());
            for (int seed = 0; seed < size; seed++) {
                probe(seed, doubtful.contains(name(seed)));
            }
            if (!asks) {
                carryOut(promise.nextStep(answers, trusted(), nowMs()));
            }
            world.after(LOOK_MS, () -> run(this::look));
        }

        private void lookOutside() {
            if (!trusted().isEmpty()) {
                promise.seedsOutside(trusted()).forEach(this::identify);
            }
            Set<String> outside = trusted().isEmpty() ? Set.of() : promise.nodesOutside(trusted());
            ask(
                    BootstrapPromise.membershipQuery(name(id)),
                    outside,
                    OUTSIDE_MAX_MS,
                    replies -> promise.reasonToLeave(replies.values(), trusted())
                            .ifPresent(reason -> {
                                tell("leaves: " + reason);
                                end(this, world.between(500, 900));
                            }));
            world.after(LOOK_OUTSIDE_EVERY_MS, () -> run(this::lookOutside));
        }

        private void identify(String name) {
            int seed = List.of(NAMES).indexOf(name);
            send(id, seed, () -> {
                Broker there = processes[seed];
                if (there != null && there.answersHttp) {
                    there.run(() -> send(seed, id, () -> run(() -> promise.addNode(name))));
                }
            });
        }

        private void probe(int seed, boolean doubted) {
            send(id, seed, () -> {
                Broker there = processes[seed];
                if (there == null || there.ended || !there.listens) {
                    if (doubted) {
                        send(seed, id, () -> run(() -> promise.onSeedRefused(name(seed))));
                    }
                } else if (there.answersHttp) {
                    there.run(() -> {
                        var answer = new SeedStates.Answer(name(seed), there.trusted(), ++stamps);
                        send(seed, id, () -> run(() -> answers.put(name(seed), answer)));
                    });
                }
            });
        }

        private void carryOut(Step step) {
            if (step instanceof BootstrapPromise.Ask ask) {
                asks = true;
                ask(ask.request(), ask.nodes(), ask.waitMs(), replies -> {
                    asks = false;
                    carryOut(promise.onReplies(ask, replies, nowMs()));
                });
            } else if (step instanceof BootstrapPromise.Begin) {
                begin();
            } else if (step instanceof BootstrapPromise.Join join) {
                tell("joins " + join.nodes());
                join(join.nodes(), world.nowMs() + JOIN_MAX_MS);
            }
            if (step instanceof BootstrapPromise.Begin || step instanceof BootstrapPromise.Join) {
                decided = true;
                world.after(LOOK_OUTSIDE_EVERY_MS, () -> run(this::lookOutside));
            }
        }

        private void ask(Request request, Set<String> nodes, long waitMs, Consumer<Map<String, Reply>> concluded) {
            Map<String, Reply> replies = new HashMap<>();
            boolean[] done = new boolean[1];
            Runnable conclude = () -> {
                if (!done[0]) {
                    done[0] = true;
                    concluded.accept(replies);
                }
            };
            world.after(waitMs, () -> run(conclude));
            for (int seed = 0; seed < size; seed++) {
                int to = seed;
                if (nodes.contains(name(seed))) {
                    send(id, to, () -> {
                        Broker there = processes[to];
                        if (there != null && there.answersHttp) {
                            there.run(() -> there.reply(request, this, reply -> {
                                if (!done[0]
                                        && replies.putIfAbsent(name(to), reply) == null
                                        && replies.size() == nodes.size()) {
                                    conclude.run();
                                }
                            }));
                        }
                    });
                }
            }
        }

        private void reply(Request request, Broker asker, Consumer<Reply> replyTo) {
            Reply reply = promise.onRequest(request, trusted(), nowMs());
            if (reply.promised()) {
                tell("promises round " + request.round() + " to " + request.candidate());
            }
            send(id, asker.id, () -> asker.run(() -> replyTo.accept(reply)));
        }

        private void begin() {
            tell("begins");
            if (seedsInTouch() <= size / 2) {
                throw new AssertionError(name(id) + " begins a cluster in touch with " + seedsInTouch() + " seeds");
            }
            if (kind != Kind.ROUGH && !clusters().isEmpty()) {
                throw new AssertionError(name(id) + " begins a second cluster");
            }
            membership = new Membership();
            membership.members.add(this);
            if (kind == Kind.ROUGH && !over && world.chance(0.5)) {
                cut(id, id, ISOLATED); // before another broker has joined
            }
        }

        /** How many seeds this broker could reach recently, including itself. */
        private long seedsInTouch() {
            int count = 0;
            for (int seed = 0; seed < size; seed++) {
                Broker there = processes[seed];
                count += there != null && isTrusted(there) ? 1 : 0;
            }
            return count;
        }

        /** Akka tries the same addresses again and again. */
        private void join(Set<String> nodes, long untilMs) {
            if (membership != null) {
                return;
            }
            if (world.nowMs() >= untilMs) {
                tell("was not admitted");
                end(this, world.between(500, 900));
                return;
            }
            for (int seed = 0; seed < size; seed++) {
                int to = seed;
                if (nodes.contains(name(seed))) {
                    send(id, to, () -> {
                        Broker there = processes[to];
                        if (there != null) {
                            there.run(() -> there.letIn(this));
                        }
                    });
                }
            }
            world.after(1000, () -> run(() -> join(nodes, untilMs)));
        }

        private void letIn(Broker other) {
            Membership mine = membership;
            if (mine != null) {
                send(
                        id,
                        other.id,
                        () -> other.run(() -> {
                            if (other.membership == null) {
                                other.membership = mine;
                                mine.members.add(other);
                            }
                        }));
            }
        }

        private Set<String> trusted() {
            if (membership == null) {
                return Set.of();
            }
            Set<String> trusted = new HashSet<>();
            for (Broker member : membership.members) {
                if (isTrusted(member)) {
                    trusted.add(name(member.id));
                }
            }
            return trusted;
        }

        private boolean isTrusted(Broker other) {
            long nowMs = world.nowMs();
            return other == this
                    || ((!other.ended || nowMs - other.endedMs < TRUSTED_MS)
                            && nowMs - Math.min(cutMs[id][other.id], cutMs[other.id][id]) < TRUSTED_MS);
        }

        private void tell(String what) {
            story.add(world.nowMs() + " " + name(id) + " " + what);
        }
    }

    private final World world;
    private final Rules rules;
    private final Kind kind;
    private final int size;
    private final Broker[] processes;
    /** Since when each connection is broken; {@code Long.MAX_VALUE} if it works. */
    private final long[][] cutMs;

    private final double hasty;
    private final double lost;
    private final double doubled;
    private final double late;
    private final List<String> story = new ArrayList<>();
    private final Set<Integer> away = new HashSet<>();
    private long stamps;
    private boolean over;

    FormingSimulation(long seed, Kind kind, Rules rules) {
        this.world = new World(seed);
        this.kind = kind;
        this.rules = rules;
        this.size = world.chance(0.6) ? 3 : 5;
        this.processes = new Broker[size];
        this.cutMs = new long[size][size];
        for (long[] row : cutMs) {
            java.util.Arrays.fill(row, Long.MAX_VALUE);
        }
        keepApart();
        this.hasty = world.chance(0.5) ? 0.2 : 0.9;
        this.lost = world.chance(0.5) ? 0 : 0.15;
        this.doubled = world.chance(0.5) ? 0 : 0.2;
        this.late = world.chance(0.3) ? 0 : 0.2;
    }

    private void keepApart() {
        if (kind == Kind.APART) {
            cutMs[0][size - 1] = -TRUSTED_MS;
            cutMs[size - 1][0] = -TRUSTED_MS;
        }
    }

    private static String name(int id) {
        return NAMES[id];
    }

    List<String> story() {
        return story;
    }

    /** Returns how many milliseconds after the last fault there was one cluster. */
    long run() {
        boolean slow = world.chance(0.5);
        for (int id = 0; id < size; id++) {
            int starting = id;
            world.after(world.between(0, slow ? 6000 : 300), () -> start(starting));
        }
        long untilMs = world.between(1000, kind == Kind.ROUGH ? 20_000 : 9000);
        if (world.chance(0.8)) {
            world.after(world.between(500, 3000), this::fault);
        }
        runUntil(untilMs);
        over = true;
        heal();
        long calmMs = world.nowMs();
        long sinceMs = -1;
        while (sinceMs < 0 || world.nowMs() - sinceMs < STABLE_MS) {
            if (world.nowMs() - calmMs > FORMED_WITHIN_MS) {
                throw new AssertionError("no single cluster, but " + clusters().size() + " without=" + away);
            }
            runUntil(world.nowMs() + LOOK_MS);
            sinceMs = !isOne() ? -1 : sinceMs < 0 ? world.nowMs() : sinceMs;
        }
        return sinceMs - calmMs;
    }

    private void runUntil(long untilMs) {
        while (world.step(untilMs)) {
            // every event does its own checks
        }
    }

    private boolean isOne() {
        Set<Membership> all = new HashSet<>();
        for (int id = 0; id < size; id++) {
            if (!away.contains(id)) {
                Broker process = processes[id];
                if (process == null || process.ended || process.membership == null) {
                    return false;
                }
                all.add(process.membership);
            }
        }
        return all.size() == 1;
    }

    private Set<Membership> clusters() {
        Set<Membership> all = new HashSet<>();
        for (Broker process : processes) {
            if (process != null && !process.ended && process.membership != null) {
                all.add(process.membership);
            }
        }
        return all;
    }

    /** Attempts may begin at any time, because only the promises have to prevent conflicts. */
    private long pause(long low, long high) {
        return !over && world.chance(hasty) ? 0 : world.between(low, high);
    }

    private void start(int id) {
        if (processes[id] == null || processes[id].ended) {
            processes[id] = new Broker(id);
            processes[id].tell("starts");
            processes[id].start();
        }
    }

    private void end(Broker process, long againMs) {
        if (!process.ended) {
            process.ended = true;
            process.endedMs = world.nowMs();
            process.tell("ends");
            world.after(againMs, () -> {
                if (!over || !away.contains(process.id)) {
                    start(process.id);
                }
            });
        }
    }

    private void send(int from, int to, Runnable arrives) {
        boolean own = from == to;
        if (!own && (cutMs[from][to] != Long.MAX_VALUE || (!over && world.chance(lost)))) {
            return;
        }
        int copies = !own && world.chance(doubled) ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long delayMs = !own && world.chance(late) ? world.between(10, 700) : world.between(0, 10);
            world.after(delayMs, () -> {
                if (cutMs[from][to] == Long.MAX_VALUE) {
                    arrives.run();
                }
            });
        }
    }

    // faults

    private void fault() {
        if (over) {
            return;
        }
        Broker process = processes[world.index(size)];
        int what = world.index(kind == Kind.ROUGH ? 8 : 3);
        if (what <= 1 && process != null) {
            end(process, world.chance(0.5) ? world.between(20, 400) : world.between(400, 5000));
        } else if (what == 3 && process != null) {
            process.tell("freezes");
            process.frozenUntilMs = world.nowMs() + world.between(500, 7000);
        } else if (what == 4 && process != null) {
            process.tell("has another time");
            process.clockMs += world.between(1000, 100_000);
        } else if (what >= 5) {
            cut(world.index(size), world.index(size), what);
        }
        world.after(world.between(50, 2500), this::fault);
    }

    private void cut(int one, int other, int what) {
        story.add(world.nowMs() + " cut "
                + (what == ISOLATED ? "all from " + name(one) : name(one) + " from " + name(other)));
        for (int id = 0; id < size; id++) {
            if (id != one && (what == ISOLATED || id == other)) {
                cutBoth(one, id, what != 6);
            }
        }
        world.after(world.between(200, 9000), () -> {
            for (int id = 0; id < size; id++) {
                if (!over) {
                    cutMs[one][id] = Long.MAX_VALUE;
                    cutMs[id][one] = Long.MAX_VALUE;
                }
            }
        });
    }

    private void cutBoth(int from, int to, boolean both) {
        cutMs[from][to] = Math.min(cutMs[from][to], world.nowMs());
        if (both) {
            cutMs[to][from] = Math.min(cutMs[to][from], world.nowMs());
        }
    }

    /** Ends the faults. A minority may stay offline for good: its processes have ended, or its hosts are silent. */
    private void heal() {
        for (long[] row : cutMs) {
            java.util.Arrays.fill(row, Long.MAX_VALUE);
        }
        keepApart();
        while (world.chance(0.4) && kind != Kind.APART && away.size() < (size - 1) / 2) {
            int id = world.index(size);
            if (away.add(id)) {
                boolean silent = kind == Kind.ROUGH && world.chance(0.5);
                story.add(world.nowMs() + " " + name(id) + (silent ? " is cut off" : " has ended") + " for good");
                if (silent) {
                    for (int other = 0; other < size; other++) {
                        if (other != id) {
                            cutBoth(id, other, true);
                        }
                    }
                } else if (processes[id] != null) {
                    end(processes[id], FORMED_WITHIN_MS);
                }
            }
        }
    }
}
