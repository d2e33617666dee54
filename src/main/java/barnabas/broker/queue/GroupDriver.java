package barnabas.broker.queue;

import barnabas.metadata.MetadataImage;
import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import barnabas.partition.OffsetAndTimestamp;
import barnabas.partition.Replica;
import barnabas.queue.Deliveries;
import barnabas.queue.Now;
import barnabas.queue.QueueLimits;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStep;
import barnabas.queue.Read;
import barnabas.queue.Redelivered;
import barnabas.queue.Scan;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Gives the events of one share group to its {@link Deliveries}, and carries out the steps. Used by one actor. */
final class GroupDriver {
    /** After so many steps in a row, other actors get the thread. A scan may find nothing that a fetch can take. */
    private static final int STEPS_MAX = 8;

    private final String group;
    private final QueueContext context;
    private final LogReads reads;
    private final Executor actor;
    private final QueueClock clock;
    private final QueueReports reports;
    private final GroupHost host;
    private final Deliveries deliveries;
    private final Map<Long, ShareReply> replies = new HashMap<>();
    private final Map<Long, Map<TopicIdPartition, ByteBuffer>> batches = new HashMap<>();
    private final Map<Long, CompletableFuture<Redelivered>> redeliveries = new HashMap<>();

    /** The results that were there at once. */
    private final ArrayDeque<Runnable> results = new ArrayDeque<>();

    private MetadataImage image;
    private QueueSettings settings;
    private Now now;

    /** @param actor gets its tasks passed to {@link #run}. It can be called from any thread */
    GroupDriver(String group, QueueContext context, BatchCache cache, AtomicInteger sessions, Executor actor) {
        this.group = group;
        this.context = context;
        this.reads = new LogReads(context::replica, context.coldReads(), cache);
        this.actor = actor;
        this.clock = new QueueClock(context.clock());
        this.reports = new QueueReports(group, context);
        this.host = new GroupHost(context, cache, sessions, partition -> actor.execute(() -> onLogChanged(partition)));
        this.image = context.metadata().image();
        this.settings = context.configs().of(image, group);
        this.now = clock.now();
        this.deliveries = new Deliveries(host, QueueLimits.DEFAULT, settings, now);
    }

    Deliveries deliveries() {
        return deliveries;
    }

    /** The time at which {@link #run} began last, on the clock of {@link Deliveries#wakeMs}. */
    long nowMs() {
        return now.ms();
    }

    void handle(long ticket, ShareRequest request, ShareReply reply) {
        replies.put(ticket, reply);
        deliveries.handle(ticket, request);
    }

    void redeliver(long ticket, TopicIdPartition partition, List<Long> offsets, CompletableFuture<Redelivered> reply) {
        redeliveries.put(ticket, reply);
        deliveries.redeliver(ticket, partition, offsets);
    }

    private void onLogChanged(TopicIdPartition partition) {
        host.woken(partition);
        deliveries.logChanged(partition);
    }

    /** Runs a task that reports an event, and carries out what follows from it. */
    @SuppressWarnings("ReferenceEquality") // images are immutable, and large
    void run(Runnable event) {
        now = clock.now();
        deliveries.at(now);
        if (image != context.metadata().image()) {
            image = context.metadata().image();
            settings = context.configs().of(image, group);
            deliveries.configure(settings);
        }
        event.run();
        carryOut(deliveries.step());
        for (int steps = 1; !results.isEmpty(); steps++) {
            List<Runnable> next = List.copyOf(results);
            results.clear();
            if (steps == STEPS_MAX) {
                actor.execute(() -> next.forEach(Runnable::run));
            } else {
                next.forEach(Runnable::run);
                carryOut(deliveries.step());
            }
        }
    }

    private void carryOut(QueueStep step) {
        step.opens().forEach(this::open);
        step.saves().forEach(this::save);
        step.letters().forEach(this::write);
        step.scans().forEach(this::scan);
        step.reads().forEach(this::read);
        step.responses().forEach(this::respond);
        for (QueueStep.Redelivery redelivery : step.redeliveries()) {
            Objects.requireNonNull(redeliveries.remove(redelivery.ticket())).complete(redelivery.result());
        }
        step.settled().forEach(reports::settled);
        step.notices().forEach(reports::notice);
    }

    private void open(QueueStep.Open open) {
        TopicIdPartition partition = open.of().key();
        then(
                initialOffset(open)
                        .thenCompose(initial -> initial.error() == Errors.NONE
                                ? context.store()
                                        .open(group, partition, initial.offset() < 0 ? open.offset() : initial.offset())
                                : CompletableFuture.completedFuture(OpenedShare.refused(initial.error()))),
                answer -> deliveries.opened(open, answer));
    }

    private CompletionStage<OffsetAndTimestamp> initialOffset(QueueStep.Open open) {
        if (open.fromTimeMs() < 0) {
            return CompletableFuture.completedFuture(new OffsetAndTimestamp(Errors.NONE, open.offset(), -1, -1));
        }
        Replica replica = context.replica(open.of().key());
        return replica == null
                ? CompletableFuture.completedFuture(new OffsetAndTimestamp(Errors.NOT_LEADER_OR_FOLLOWER, -1, -1, -1))
                : replica.listOffset(open.fromTimeMs(), open.of().leaderEpoch());
    }

    private void save(QueueStep.Save save) {
        long beganNanos = System.nanoTime();
        then(context.store().save(group, save.of().key(), save.state()), result -> {
            if (result == Errors.NONE) {
                context.meters().queues().saved(System.nanoTime() - beganNanos);
            }
            deliveries.saved(save, result);
        });
    }

    private void write(QueueStep.Letters letters) {
        then(
                context.deadLetters().write(group, letters.of().id(), letters.records(), letters.settings()),
                written -> deliveries.written(letters, written.count(), written.failure()));
    }

    private void scan(Scan scan) {
        then(reads.scan(scan), result -> {
            reports.scanned(scan, result, settings);
            deliveries.scanned(scan, result);
        });
    }

    private void read(Read read) {
        int room = Objects.requireNonNull(replies.get(read.ticket())).recordBytesAvailable();
        then(reads.read(read, room), found -> {
            batches.put(read.ticket(), found.bytes());
            deliveries.read(read, found.found());
        });
    }

    private void respond(ShareResponse response) {
        Map<TopicIdPartition, ByteBuffer> read = batches.remove(response.ticket());
        Objects.requireNonNull(replies.remove(response.ticket())).send(response, read == null ? Map.of() : read);
    }

    /** A stage fails only because of a bug. That then fails the actor. */
    private <T> void then(CompletionStage<T> stage, Consumer<T> report) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        Runnable result = () -> report.accept(future.join());
        if (future.isDone()) {
            results.add(result);
        } else {
            future.whenComplete((value, failure) -> actor.execute(result));
        }
    }

    /** Ends all requests. The clients open new sessions, and the state is loaded anew. */
    void close() {
        host.close();
        replies.values().forEach(reply -> reply.fail(new IllegalStateException("group=" + group + " has stopped")));
        redeliveries.values().forEach(reply -> reply.complete(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER)));
    }
}
