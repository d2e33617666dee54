package barnabas.log.flush;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Gives each log of a replay its entries. */
final class EntryRouter {
    private final Map<Long, ClosedLog> byToken = new HashMap<>();
    private final Consumer<List<Runnable>> executor;

    /** @param executor runs one task for each log, and returns when all have ended */
    EntryRouter(List<ClosedLog> logs, Consumer<List<Runnable>> executor) {
        this.executor = executor;
        logs.forEach(log -> log.tokens().forEach(file -> byToken.put(file.token(), log)));
    }

    /** Skips the entries whose token is void. */
    void route(List<Entry> inOrder, BiConsumer<ClosedLog, List<Entry>> step) {
        Map<ClosedLog, List<Entry>> byLog = new LinkedHashMap<>();
        for (Entry entry : inOrder) {
            ClosedLog log = byToken.get(entry.token());
            if (log != null) {
                byLog.computeIfAbsent(log, first -> new ArrayList<>()).add(entry);
            }
        }
        List<Runnable> tasks = new ArrayList<>();
        byLog.forEach((log, entries) -> tasks.add(() -> step.accept(log, entries)));
        executor.accept(tasks);
    }
}
