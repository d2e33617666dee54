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
import barnabas.queue.RedeliveryRequest;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** Gives the events of one share group to its {@link Deliveries}, and carries out the steps. Used by one actor. */
final class GroupDriver {
    /** After so many steps in a row, other actors get the thread. A scan may find nothing that a fetch can take. */
    private static final int STEPS_MAX = 8;

    private final String group;
    private final QueueContext context;
    private final LogReads reads;
    private final Consumer<WorkResult> sendToActor;
    private final QueueClock clock;
    private final QueueReports reports;
    private final GroupHost host;
    private final Deliveries deliveries;
    private final Map<Long, ShareReply> replies = new HashMap<>();
    private final Map<Long, Map<TopicIdPartition, ByteBuffer>> batches = new HashMap<>();
    private final Map<Long, CompletableFuture<Redelivered>> redeliveries = new HashMap<>();

    /** The results that were there at once. */
    private final ArrayDeque<WorkResult> results = new ArrayDeque<>();

    private MetadataImage image;
    private QueueSettings settings;
    private Now now;

    /** @param sendToActor has its results passed to {@link #onResult}. It can be called from any thread */
    GroupDriver(
            String group,
            QueueContext context,
            BatchCache cache,
            AtomicInteger sessions,
            Consumer<WorkResult> sendToActor) {
        this.group = group;
        this.context = context;
        this.reads = new LogReads(context::replica, context.coldReads(), cache);
        this.sendToActor = sendToActor;
        this.clock = new QueueClock(context.clock());
        this.reports = new QueueReports(group, context);
        this.host = new GroupHost(
                context, cache, sessions, partition -> sendToActor.accept(new WorkResult.LogChanged(partition)));
        this.image = context.metadata().image();
        this.settings = context.configs().of(image, group);
        this.now = clock.now();
        this.deliveries = new Deliveries(host, QueueLimits.DEFAULT, settings, now);
    }

    Deliveries deliveries() {
        return deliveries;
    }

    /** The time at which {@link #run} began last, on the clock of {@link Deliveries#nextTimerMs}. */
    long nowMs() {
        return now.ms();
    }

    void handle(long ticket, ShareRequest request, ShareReply reply) {
        replies.put(ticket, reply);
        deliveries.handle(ticket, request);
    }

    void redeliver(
            long ticket, TopicIdPartition partition, RedeliveryRequest request, CompletableFuture<Redelivered> reply) {
        redeliveries.put(ticket, reply);
        deliveries.redeliver(ticket, partition, request);
    }

    void onResult(WorkResult result) {
        switch (result) {
            case WorkResult.Opened opened -> deliveries.onOpened(opened.request(), opened.answer());
            case WorkResult.Saved saved -> {
                reports.onSaved(saved);
                deliveries.onSaved(saved.request(), saved.error());
            }
            case WorkResult.LettersWritten letters ->
                deliveries.onLettersWritten(
                        letters.request(),
                        letters.written().count(),
                        letters.written().failure());
            case WorkResult.Scanned scanned -> {
                reports.onScanned(scanned.request(), scanned.found(), settings);
                deliveries.onScanned(scanned.request(), scanned.found());
            }
            case WorkResult.BatchesRead read -> {
                batches.put(read.request().ticket(), read.batches().bytes());
                deliveries.onRead(read.request(), read.batches().found());
            }
            case WorkResult.LogChanged changed -> {
                host.endWatch(changed.partition());
                deliveries.onLogChanged(changed.partition());
            }
            case WorkResult.Failed failed ->
                throw new IllegalStateException("work of group=" + group + " has failed", failed.bug());
        }
    }

    /** Runs a task that reports an event, and carries out what follows from it. */
    @SuppressWarnings("ReferenceEquality") // images are immutable, and large
    void run(Runnable event) {
        now = clock.now();
        deliveries.advanceTime(now);
        if (image != context.metadata().image()) {
            image = context.metadata().image();
            settings = context.configs().of(image, group);
            deliveries.configure(settings);
        }
        event.run();
        carryOut(deliveries.step());
        for (int steps = 1; !results.isEmpty(); steps++) {
            List<WorkResult> next = List.copyOf(results);
            results.clear();
            if (steps == STEPS_MAX) {
                next.forEach(sendToActor);
            } else {
                next.forEach(this::onResult);
                carryOut(deliveries.step());
            }
        }
    }

    private void carryOut(QueueStep step) {
        step.dropped().forEach(reports::onDropped);
        step.opens().forEach(this::open);
        step.saves().forEach(this::save);
        step.letters().forEach(this::write);
        step.scans().forEach(this::scan);
        step.reads().forEach(this::read);
        step.responses().forEach(this::respond);
        for (QueueStep.Redelivery redelivery : step.redeliveries()) {
            Objects.requireNonNull(redeliveries.remove(redelivery.ticket())).complete(redelivery.result());
        }
        step.settled().forEach(reports::onSettled);
        step.notices().forEach(reports::onNotice);
    }

    private void open(QueueStep.Open open) {
        TopicIdPartition partition = open.partition().topicIdPartition();
        whenDone(
                initialOffset(open)
                        .thenCompose(initial -> initial.error() == Errors.NONE
                                ? context.store()
                                        .open(group, partition, initial.offset() < 0 ? open.offset() : initial.offset())
                                : CompletableFuture.completedFuture(OpenedShare.refused(initial.error()))),
                answer -> new WorkResult.Opened(open, answer));
    }

    private CompletionStage<OffsetAndTimestamp> initialOffset(QueueStep.Open open) {
        if (open.fromTimeMs() < 0) {
            return CompletableFuture.completedFuture(new OffsetAndTimestamp(Errors.NONE, open.offset(), -1, -1));
        }
        Replica replica = context.replica(open.partition().topicIdPartition());
        return replica == null
                ? CompletableFuture.completedFuture(new OffsetAndTimestamp(Errors.NOT_LEADER_OR_FOLLOWER, -1, -1, -1))
                : replica.listOffset(open.fromTimeMs(), open.partition().leaderEpoch());
    }

    private void save(QueueStep.Save save) {
        long beganNanos = System.nanoTime();
        whenDone(
                context.store().save(group, save.partition().topicIdPartition(), save.state()),
                error -> new WorkResult.Saved(save, error, System.nanoTime() - beganNanos));
    }

    private void write(QueueStep.Letters letters) {
        whenDone(
                context.deadLetters().write(group, letters.partition().id(), letters.records(), letters.settings()),
                written -> new WorkResult.LettersWritten(letters, written));
    }

    private void scan(Scan scan) {
        whenDone(reads.scan(scan), found -> new WorkResult.Scanned(scan, found));
    }

    private void read(Read read) {
        int room = Objects.requireNonNull(replies.get(read.ticket())).recordBytesAvailable();
        whenDone(reads.read(read, room), found -> new WorkResult.BatchesRead(read, found));
    }

    private void respond(ShareResponse response) {
        Map<TopicIdPartition, ByteBuffer> read = batches.remove(response.ticket());
        Objects.requireNonNull(replies.remove(response.ticket())).send(response, read == null ? Map.of() : read);
    }

    private <T> void whenDone(CompletionStage<T> work, Function<T, WorkResult> toResult) {
        CompletableFuture<WorkResult> result =
                work.thenApply(toResult).exceptionally(WorkResult.Failed::new).toCompletableFuture();
        if (result.isDone()) {
            results.add(result.join());
        } else {
            result.whenComplete((done, never) -> sendToActor.accept(done));
        }
    }

    /** Ends all requests. The clients open new sessions, and the state is loaded anew. */
    void close() {
        host.close();
        replies.values().forEach(reply -> reply.fail(new IllegalStateException("group=" + group + " has stopped")));
        redeliveries.values().forEach(reply -> reply.complete(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER)));
    }
}
