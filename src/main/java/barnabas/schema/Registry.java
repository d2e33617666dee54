package barnabas.schema;

import barnabas.model.CoordinatorStep;
import barnabas.schema.Decision.Analyse;
import barnabas.schema.Decision.Respond;
import barnabas.schema.Decision.Store;
import barnabas.schema.SchemaRequest.Check;
import barnabas.schema.SchemaRequest.DeleteConfig;
import barnabas.schema.SchemaRequest.DeleteMode;
import barnabas.schema.SchemaRequest.DeleteSubject;
import barnabas.schema.SchemaRequest.DeleteVersion;
import barnabas.schema.SchemaRequest.Import;
import barnabas.schema.SchemaRequest.LookUp;
import barnabas.schema.SchemaRequest.Register;
import barnabas.schema.SchemaRequest.SetConfig;
import barnabas.schema.SchemaRequest.SetMode;
import barnabas.schema.SchemaResponse.Refused;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides on all requests to the schema registry. Its state has only committed records, and it takes the next change when
 * the last one is committed or refused (rule R5). So what a change has checked is still true when the change is written.
 * Reads do not wait for changes. Used by one actor.
 */
public final class Registry {
    static final int WAITING_MAX = 256;
    static final long WAITING_BYTES_MAX = 16 << 20;

    public record Answer(long ticket, SchemaResponse response) implements CoordinatorStep.Response<SchemaResponse> {}

    /** The records of one change. Its result has to be reported with {@link #committed} or {@link #failed}. */
    public record Write(List<SchemaRecord> records, List<Answer> answersOnCommit)
            implements CoordinatorStep.Records<SchemaResponse> {}

    /** Its result has to be reported with {@link #analysed} or {@link #analysisFailed}. */
    public record Job(long ticket, Analysis analysis, boolean isForChange) {}

    public record Step(List<Answer> answers, List<Write> writes, List<Job> jobs)
            implements CoordinatorStep<SchemaResponse, Write> {
        private static Step empty() {
            return new Step(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private record Waiting(SchemaRequest request, long bytes) {}

    private final SchemaState state = new SchemaState();
    private final Reads reads = new Reads(state);
    private final Deletions deletions = new Deletions(state);
    private final Registrations registrations;
    private final SettingsChanges settings;

    /** The requests without a response, by their tickets. They wait for their turn, an analysis or their write. */
    private final Map<Long, Waiting> waiting = new HashMap<>();

    /** The tickets of the changes in their order. The first one is under way. */
    private final Deque<Long> changes = new ArrayDeque<>();

    private long waitingBytes;

    /** @param bytesMax the setting {@code schemas.bytes} */
    public Registry(long bytesMax, SchemaIds ids) {
        Capacity capacity = new Capacity(state, bytesMax);
        this.registrations = new Registrations(state, capacity, ids);
        this.settings = new SettingsChanges(state, capacity);
    }

    public void replay(SchemaRecord record) {
        state.apply(record);
    }

    public Step on(long ticket, SchemaRequest request) {
        Step step = Step.empty();
        Optional<? extends SchemaResponse> known =
                request instanceof Register register ? registrations.alreadyRegistered(register) : Optional.empty();
        if (known.isPresent()) {
            step.answers().add(new Answer(ticket, known.get()));
        } else if (request.onlyReads()) {
            Decision decision = decide(request, null);
            if (decision instanceof Respond respond) {
                step.answers().add(new Answer(ticket, respond.response()));
            } else if (admit(ticket, request, ((Analyse) decision).analysis().listBytes(), step)) {
                carryOut(ticket, decision, step);
            }
        } else if (admit(ticket, request, 0, step)) {
            changes.add(ticket);
            if (changes.size() == 1) {
                beginNextChange(step);
            }
        }
        return step;
    }

    /** Lets a request wait, or refuses it if too many do. */
    private boolean admit(long ticket, SchemaRequest request, long furtherBytes, Step step) {
        long bytes = furtherBytes
                + (request instanceof SchemaRequest.WithSchema with
                        ? with.schema().bytes()
                        : 0);
        if (waiting.size() >= WAITING_MAX || waitingBytes + bytes > WAITING_BYTES_MAX) {
            step.answers()
                    .add(new Answer(
                            ticket,
                            new Refused(SchemaError.TOO_MANY_REQUESTS, "Too many requests are waiting. Try again.")));
            return false;
        }
        waiting.put(ticket, new Waiting(request, bytes));
        waitingBytes += bytes;
        return true;
    }

    public Step analysed(Job job, Analysis.Result result) {
        registrations.remember(job.analysis(), result);
        return afterAnalysis(job, decide(requestOf(job.ticket()), result));
    }

    public Step analysisFailed(Job job, SchemaRefusal refusal) {
        return afterAnalysis(job, new Respond(refusal.response()));
    }

    private Step afterAnalysis(Job job, Decision decision) {
        Step step = Step.empty();
        carryOut(job.ticket(), decision, step);
        if (job.isForChange() && decision instanceof Respond) {
            changes.remove();
            beginNextChange(step);
        }
        return step;
    }

    public Step committed(Write write) {
        write.records().forEach(state::apply);
        return afterWrite();
    }

    /** Nothing of the write is in the log, and its request has been refused. */
    public Step failed() {
        return afterWrite();
    }

    private Step afterWrite() {
        forget(changes.remove());
        Step step = Step.empty();
        beginNextChange(step);
        return step;
    }

    /** Takes changes until one has to wait for an analysis or a write. */
    private void beginNextChange(Step step) {
        while (!changes.isEmpty()) {
            long ticket = changes.element();
            Decision decision = decide(requestOf(ticket), null);
            carryOut(ticket, decision, step);
            if (!(decision instanceof Respond)) {
                return;
            }
            changes.remove();
        }
    }

    private void carryOut(long ticket, Decision decision, Step step) {
        if (decision instanceof Respond respond) {
            step.answers().add(new Answer(ticket, respond.response()));
            forget(ticket);
        } else if (decision instanceof Analyse analyse) {
            step.jobs()
                    .add(new Job(ticket, analyse.analysis(), !requestOf(ticket).onlyReads()));
        } else if (decision instanceof Store store) {
            step.writes().add(new Write(store.records(), List.of(new Answer(ticket, store.response()))));
        }
    }

    private SchemaRequest requestOf(long ticket) {
        return Objects.requireNonNull(waiting.get(ticket)).request();
    }

    private void forget(long ticket) {
        waitingBytes -= Objects.requireNonNull(waiting.remove(ticket)).bytes();
    }

    private Decision decide(SchemaRequest request, Analysis.@Nullable Result analysed) {
        try {
            return decideOrThrow(request, analysed);
        } catch (SchemaRefusal refusal) {
            return new Respond(refusal.response());
        }
    }

    private Decision decideOrThrow(SchemaRequest request, Analysis.@Nullable Result analysed) {
        return switch (request) {
            case SchemaRequest.Read read -> new Respond(reads.answer(read));
            case LookUp lookUp -> registrations.lookUp(lookUp, analysed);
            case Check check -> registrations.check(check, analysed);
            case Register register -> registrations.register(register, analysed);
            case Import version -> registrations.importVersion(version, analysed);
            case DeleteSubject delete -> deletions.deleteSubject(delete);
            case DeleteVersion delete -> deletions.deleteVersion(delete);
            case SetConfig set -> settings.setConfig(set);
            case DeleteConfig delete -> settings.deleteConfig(delete);
            case SetMode set -> settings.setMode(set);
            case DeleteMode delete -> settings.deleteMode(delete);
        };
    }
}
