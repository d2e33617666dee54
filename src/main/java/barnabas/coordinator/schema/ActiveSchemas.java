package barnabas.coordinator.schema;

import barnabas.coordinator.CoordinatorRuntime;
import barnabas.coordinator.EncodedWrite;
import barnabas.coordinator.Lead;
import barnabas.coordinator.Origin;
import barnabas.coordinator.PipelinedQueue;
import barnabas.coordinator.StateMachine;
import barnabas.format.SchemaAnalyser;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.schema.Analysis;
import barnabas.schema.Registry;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaIds;
import barnabas.schema.SchemaRecord;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state machine of {@code __barnabas_schemas}. Carries out what the {@link Registry} decides. */
public final class ActiveSchemas implements StateMachine<SchemaRequest, SchemaResponse, Registry.Write> {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveSchemas.class);

    private static final Duration READ_WAITS_MAX = Duration.ofSeconds(3);

    /**
     * What the state machines of a broker share.
     *
     * @param bytesMax the setting {@code schemas.bytes}
     * @param analyses one thread, so that only one schema at a time needs memory for its analysis (rule R5)
     */
    public record Parts(long bytesMax, SchemaIds ids, Executor analyses) implements StateMachine.Factory {
        @Override
        public StateMachine<?, ?, ?> create(Lead lead) {
            return new ActiveSchemas(lead, this);
        }
    }

    private final Lead lead;
    private final Executor analyses;
    private final Registry registry;
    private final CoordinatorRuntime<SchemaRequest, SchemaResponse, Registry.Write> runtime;
    private volatile boolean hasEnded;

    private ActiveSchemas(Lead lead, Parts parts) {
        this.lead = lead;
        this.analyses = parts.analyses();
        this.registry = new Registry(parts.bytesMax(), parts.ids());
        this.runtime = new CoordinatorRuntime<>("schemas", this, new PipelinedQueue<>(), lead);
    }

    @Override
    public CoordinatorRuntime<SchemaRequest, SchemaResponse, Registry.Write> runtime() {
        return runtime;
    }

    @Override
    public boolean replay(BatchHeader batch, LogRecord record) {
        SchemaRecord decoded = SchemaRecordCodec.decode(record);
        if (decoded != null) {
            registry.replay(decoded);
        }
        return decoded != null;
    }

    @Override
    public void decide(long ticket, SchemaRequest request, Origin origin) {
        carryOut(registry.on(ticket, request));
    }

    private void carryOut(Registry.Step step) {
        runtime.carryOut(step, same -> same.jobs().forEach(this::analyse));
    }

    private void analyse(Registry.Job job) {
        long queuedNanos = lead.nanos().getAsLong();
        CompletionStage<Analysis.Result> analysis =
                CompletableFuture.supplyAsync(() -> analyseUnlessLate(job, queuedNanos), analyses);
        lead.work()
                .whenDone(
                        analysis,
                        (result, failure) -> carryOut(
                                result == null
                                        ? registry.analysisFailed(job, refusalOf(failure))
                                        : registry.analysed(job, result)));
    }

    /** Neither the jobs of a former leadership, nor a flood of checks, may hold up the changes. */
    private Analysis.Result analyseUnlessLate(Registry.Job job, long queuedNanos) {
        if (hasEnded || (!job.isForChange() && lead.nanos().getAsLong() - queuedNanos > READ_WAITS_MAX.toNanos())) {
            throw SchemaError.TOO_MANY_REQUESTS.because("Too many schemas are waiting for their checks. Try again.");
        }
        return SchemaAnalyser.analyse(job.analysis());
    }

    private static SchemaRefusal refusalOf(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof SchemaRefusal refusal) {
            return refusal;
        }
        LOG.error("a schema cannot be analysed", cause);
        return SchemaError.INTERNAL.because(
                "The schema cannot be analysed. The log of the registry's coordinator says why.");
    }

    @Override
    public EncodedWrite<Registry.Write> encode(Registry.Write write, long timestamp) {
        return EncodedWrite.of(write, write.records(), record -> SchemaRecordCodec.encode(record, timestamp));
    }

    @Override
    public String describe(Registry.Write write) {
        return "a change of schemas with records=" + write.records().size();
    }

    @Override
    public void committed(Registry.Write write, long firstOffset) {
        carryOut(registry.committed(write));
    }

    @Override
    public void failed(Registry.Write write, Errors error) {
        carryOut(registry.failed());
    }

    @Override
    public void end() {
        hasEnded = true;
    }
}
