package barnabas.bench;

import barnabas.bench.figures.Contender;
import barnabas.it.cluster.Cluster;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The brokers that are running, one cluster for each contender. Consecutive rows with the same settings share them, so
 * they are warm already. Another thread may close them if the program is interrupted.
 */
final class Brokers implements AutoCloseable {
    private final Map<Contender, Cluster> running = new ConcurrentHashMap<>();
    /** The last {@link Exercise#load} with which the brokers of each contender were warmed up. */
    private final Map<Contender, String> loads = new ConcurrentHashMap<>();
    /** The settings of brokers that the next row may use; null if there are none. */
    private volatile Systems shared;

    /** Ends the brokers unless they can be used with these settings. From now on, rows with the same settings share them. */
    void share(Systems settings) {
        if (!settings.equals(shared)) {
            close();
            shared = settings;
        }
    }

    boolean has(Contender contender) {
        return running.containsKey(contender);
    }

    boolean areWarmFor(Contender contender, Exercise exercise) {
        return !exercise.load().isEmpty() && exercise.load().equals(loads.get(contender));
    }

    void warmedUp(Contender contender, Exercise exercise) {
        loads.put(contender, exercise.load());
    }

    Cluster start(Contender contender, Systems settings) throws Exception {
        Cluster cluster = settings.cluster(contender);
        running.put(contender, cluster);
        return cluster.start();
    }

    Cluster of(Contender contender) {
        return running.get(contender);
    }

    Collection<Cluster> all() {
        return List.copyOf(running.values());
    }

    /** Ends the brokers, and deletes their data. */
    @Override
    public void close() {
        shared = null;
        running.values().forEach(Cluster::close);
        running.clear();
        loads.clear();
    }
}
