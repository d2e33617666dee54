package barnabas.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.model.CoordinatorRequest;
import barnabas.model.CoordinatorStep;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** The smallest kind of coordinator: named counters. One class holds its state machine and its codec. */
final class Counters implements StateMachine<Counters.Increment, Counters.Count, Counters.Write> {
    static final String TOPIC = "__counters";

    record Increment(String name) implements CoordinatorRequest<Count> {
        @Override
        public Count refused(Errors error) {
            return new Count(error, -1);
        }
    }

    record Count(Errors error, long value) {}

    record Answer(long ticket, Count response) implements CoordinatorStep.Response<Count> {}

    /** Its one record is the counter's new value. */
    record Write(String name, List<Long> records, List<Answer> answersOnCommit)
            implements CoordinatorStep.Records<Count> {}

    record Step(List<Answer> answers, List<Write> writes) implements CoordinatorStep<Count, Write> {}

    private final Map<String, Long> values = new HashMap<>();
    /** {@link PipelinedQueue} needs at most one write for each key at a time. */
    private final Set<String> writing = new HashSet<>();

    private final CoordinatorRuntime<Increment, Count, Write> runtime;

    Counters(Lead lead) {
        this.runtime = new CoordinatorRuntime<>("counters", this, new PipelinedQueue<>(), lead);
    }

    @Override
    public CoordinatorRuntime<Increment, Count, Write> runtime() {
        return runtime;
    }

    @Override
    public void decide(long ticket, Increment request, Origin origin) {
        if (!writing.add(request.name())) {
            runtime.refuse(ticket, Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        long next = values.getOrDefault(request.name(), 0L) + 1;
        Write write =
                new Write(request.name(), List.of(next), List.of(new Answer(ticket, new Count(Errors.NONE, next))));
        runtime.carryOut(new Step(List.of(), List.of(write)), step -> {});
    }

    @Override
    public void committed(Write write, long firstOffset) {
        values.put(write.name(), write.records().get(0));
        writing.remove(write.name());
    }

    @Override
    public void failed(Write write, Errors error) {
        writing.remove(write.name());
    }

    @Override
    public String describe(Write write) {
        return "counter=" + write.name();
    }

    @Override
    public EncodedWrite<Write> encode(Write write, long timestamp) {
        if (write.name().isEmpty()) {
            throw new IllegalArgumentException("a record needs a key");
        }
        return EncodedWrite.of(
                write,
                write.records(),
                value -> LogRecord.of(
                        timestamp,
                        UTF_8.encode(write.name()),
                        ByteBuffer.allocate(Long.BYTES).putLong(0, value)));
    }

    @Override
    public boolean replay(BatchHeader batch, LogRecord record) {
        values.put(UTF_8.decode(record.key()).toString(), record.value().getLong());
        return true;
    }
}
