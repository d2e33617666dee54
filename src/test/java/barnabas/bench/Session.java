package barnabas.bench;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Origin;
import barnabas.bench.figures.Results;
import barnabas.bench.figures.Trial;
import barnabas.bench.figures.Turn;
import barnabas.bench.load.Child;
import barnabas.bench.machine.MachineUse;
import barnabas.bench.machine.ProcessUse;
import barnabas.bench.machine.QuietGate;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures the missing turns of one row. Brokers are paused while other contenders have their turns. */
final class Session {
    private static final Duration SYNC_MAX = Duration.ofMinutes(2);

    private final Row row;
    private final Options options;
    private final String build;
    private final Origin origin;
    private final Results results;
    private final Path scratch;
    private final PrintStream out;
    private final QuietGate gate;
    private final String begun = now();
    private final Map<Contender, Bout> bouts = new EnumMap<>(Contender.class);
    private final Brokers brokers;

    Session(Row row, Options options, String build, Origin origin, Brokers brokers, Path scratch, PrintStream out) {
        this.row = row;
        this.options = options;
        this.build = build;
        this.origin = origin;
        this.brokers = brokers;
        this.results = new Results(options.results());
        this.scratch = scratch;
        this.out = out;
        this.gate = new QuietGate(options.quiet(), out);
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Measures all missing pairs, or throws an exception. Each trial is saved as soon as it has ended. */
    void run() throws Exception {
        List<Turn> turns = Turn.schedule(
                row.contenders(),
                options.pairs() * row.exercise().shortTurns(),
                results.done(row.name(), row.contenders(), build, origin));
        if (turns.isEmpty()) {
            return;
        }
        if (row.exercise().needsWarmBrokers()) {
            brokers.share(row.systems());
        } else {
            brokers.close(); // these rows load, kill or fill their brokers in other ways
        }
        for (Contender contender : row.contenders()) {
            prepare(contender);
        }
        for (Turn turn : turns) {
            Trial trial = measure(turn);
            results.append(trial);
            out.println("  " + told(trial));
        }
        for (Contender contender : row.contenders()) {
            finish(contender);
        }
    }

    private void prepare(Contender contender) throws Exception {
        Cluster cluster = null;
        boolean wereRunning = brokers.has(contender);
        if (wereRunning) {
            cluster = brokers.of(contender);
            cluster.resume();
        } else if (row.exercise().isOnRunningBrokers()) {
            cluster = brokers.start(contender, row.systems());
        }
        Bout bout = new Bout(row, contender, cluster, options.load(), scratch);
        bouts.put(contender, bout);
        long started = System.nanoTime();
        row.exercise().prepare(bout);
        if (row.exercise().needsWarmBrokers() && !brokers.areWarmFor(contender, row.exercise())) {
            long warm = started
                    + options.warm().toNanos()
                            * (wereRunning ? 1 : row.systems().brokers());
            do {
                row.exercise().warmUp(bout);
            } while (System.nanoTime() - warm < 0);
            brokers.warmedUp(contender, row.exercise());
        }
        out.printf(Locale.ROOT, "  %s ready after %.1f s%n", contender.label(), (System.nanoTime() - started) / 1e9);
        if (cluster != null) {
            cluster.pause();
        }
    }

    private void finish(Contender contender) throws Exception {
        if (brokers.has(contender)) {
            brokers.of(contender).resume();
            row.exercise().finish(bouts.get(contender));
            brokers.of(contender).pause();
        }
    }

    private Trial measure(Turn turn) throws Exception {
        // Data that the previous turn has written must not slow this one down.
        Child.run(SYNC_MAX, List.of("sync"));
        List<Long> pids = brokers.all().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(Node::pid)
                .toList();
        Bout bout = bouts.get(turn.contender());
        if (row.exercise().isOnRunningBrokers()) {
            bout.cluster().resume();
        }
        List<String> notes = new ArrayList<>();
        // Looking for other programs would take longer than a short turn.
        String noise = row.exercise().shortTurns() > 1 ? "" : gate.await(pids);
        if (!noise.isEmpty()) {
            notes.add(noise);
        }
        String begins = now();
        long start = System.nanoTime();
        double foreignBefore = foreignCpuSeconds(pids);
        Outcome outcome = row.exercise().turn(bout);
        double foreign = foreignCpuSeconds(pids) - foreignBefore;
        if (row.exercise().isOnRunningBrokers()) {
            bout.cluster().pause();
        }
        Map<Figure, Double> figures = new EnumMap<>(outcome.figures());
        figures.put(Figure.FOREIGN_CPU, Math.max(0, foreign) / ((System.nanoTime() - start) / 1e9));
        return new Trial(
                row.name(),
                turn.pair(),
                turn.contender(),
                build,
                origin,
                begun,
                begins,
                figures,
                outcome.fault(),
                notes,
                outcome.raw(),
                outcome.histogram());
    }

    /** The CPU time of everything except these brokers, this process and its children. */
    private static double foreignCpuSeconds(List<Long> brokers) throws IOException {
        ProcessUse own = ProcessUse.of(ProcessHandle.current().pid());
        return MachineUse.now().busySeconds()
                - own.cpuSeconds()
                - own.childrenCpuSeconds()
                - ProcessUse.cpuSeconds(brokers);
    }

    private static String told(Trial trial) {
        String figures = trial.figures().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(figure -> String.format(
                                Locale.ROOT,
                                "%s %.4g %s",
                                figure.getKey().label(),
                                figure.getValue(),
                                figure.getKey().unit())
                        .trim())
                .collect(Collectors.joining(", "));
        return "pair " + (trial.pair() + 1) + " " + trial.contender().label() + ": " + figures
                + (trial.fault().isEmpty() ? "" : "; VOID: " + trial.fault());
    }
}
