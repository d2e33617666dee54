package barnabas.it.cluster;

import barnabas.it.cluster.history.Verdict;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Collects anomalies. It prints each one at once, because the test may end before it asks for them. Thread-safe. */
final class Anomalies {
    private final Queue<String> found = new ConcurrentLinkedQueue<>();

    void add(String anomaly) {
        found.add(anomaly);
        Verdict.printAnomaly(anomaly);
    }

    List<String> toList() {
        return List.copyOf(found);
    }
}
