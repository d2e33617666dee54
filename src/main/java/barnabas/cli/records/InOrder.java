package barnabas.cli.records;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes numbered texts on in the order of their numbers, which start at 0 and have no gaps. The texts may arrive in
 * any order, as acknowledgements from several partitions do.
 */
final class InOrder {
    private final Consumer<String> sink;
    private final Map<Long, String> early = new HashMap<>();
    private long next;

    InOrder(Consumer<String> sink) {
        this.sink = sink;
    }

    synchronized void accept(String text, long number) {
        early.put(number, text);
        for (String ready = early.remove(next); ready != null; ready = early.remove(next)) {
            next++;
            sink.accept(ready);
        }
    }
}
