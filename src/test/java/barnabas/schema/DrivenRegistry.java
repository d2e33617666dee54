package barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.format.SchemaAnalyser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link Registry} whose analyses and writes end when the test says so. It keeps the log of its records. */
final class DrivenRegistry {
    private final long bytesMax;
    private final SchemaIds ids;
    private final Map<Long, SchemaResponse> responses = new HashMap<>();
    private final Deque<Registry.Job> jobs = new ArrayDeque<>();
    private final Deque<Registry.Write> writes = new ArrayDeque<>();
    private final List<SchemaRecord> log = new ArrayList<>();
    private Registry registry;
    private long nextTicket;
    private int analyses;

    DrivenRegistry(long bytesMax) {
        this(bytesMax, SchemaIds.COUNTED);
    }

    DrivenRegistry(long bytesMax, SchemaIds ids) {
        this.bytesMax = bytesMax;
        this.ids = ids;
        this.registry = new Registry(bytesMax, ids);
    }

    /** Returns the request's ticket. */
    long send(SchemaRequest request) {
        take(registry.on(++nextTicket, request));
        return nextTicket;
    }

    /** Null while the request waits. */
    @Nullable SchemaResponse responseTo(long ticket) {
        return responses.get(ticket);
    }

    /** Sends a request, and lets everything end. */
    SchemaResponse ask(SchemaRequest request) {
        long ticket = send(request);
        finishAll();
        return responses.get(ticket);
    }

    void finishAll() {
        while (!jobs.isEmpty() || !writes.isEmpty()) {
            finishAnalyses();
            if (!writes.isEmpty()) {
                commit();
            }
        }
    }

    void finishAnalyses() {
        while (!jobs.isEmpty()) {
            Registry.Job job = jobs.remove();
            analyses++;
            try {
                take(registry.analysed(job, SchemaAnalyser.analyse(job.analysis())));
            } catch (SchemaRefusal refusal) {
                take(registry.analysisFailed(job, refusal));
            }
        }
    }

    private void commit() {
        Registry.Write write = writes.remove();
        log.addAll(write.records());
        write.answersOnCommit().forEach(answer -> responses.put(answer.ticket(), answer.response()));
        take(registry.committed(write));
    }

    void failWrite() {
        writes.remove();
        take(registry.failed());
    }

    int analyses() {
        return analyses;
    }

    private void take(Registry.Step step) {
        step.answers().forEach(answer -> responses.put(answer.ticket(), answer.response()));
        jobs.addAll(step.jobs());
        writes.addAll(step.writes());
        assertThat(writes).as("the writes under way").hasSizeLessThanOrEqualTo(1);
    }

    /** Removes a random part of the records that later ones have replaced, and lets a new coordinator read the rest. */
    void compactAndRestart(Random random) {
        Set<Object> laterKeys = new HashSet<>();
        for (int at = log.size() - 1; at >= 0; at--) {
            if (!laterKeys.add(keyOf(log.get(at))) && random.nextBoolean()) {
                log.remove(at);
            }
        }
        registry = new Registry(bytesMax, ids);
        log.forEach(registry::replay);
    }

    private static Object keyOf(SchemaRecord record) {
        if (record instanceof SchemaRecord.OfSchema schema) {
            return schema.id();
        } else if (record instanceof SchemaRecord.OfVersion version) {
            return version.key();
        }
        return record instanceof SchemaRecord.OfSettings settings ? settings.subject() : SchemaRecord.HighestId.class;
    }
}
