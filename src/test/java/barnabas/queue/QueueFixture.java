package barnabas.queue;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.LastDeliveryHint;
import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** One share group on a broker whose logs answer at once. Saves wait until the test commits them. */
final class QueueFixture implements QueueHost {
    static final Uuid TOPIC = new Uuid(1, 1);
    static final TopicIdPartition JOBS = new TopicIdPartition(TOPIC, 0);
    static final long WALL_MS = 1_000_000;

    /** The settings that tests change. */
    static final class Settings {
        int locks = 2000;
        int deliveries = 5;
        boolean order;
        long backoffMs;
        long delayMs;
        boolean delayHeaders;
        String deadLetters;
        boolean keepsFailed = true;

        QueueSettings build() {
            return new QueueSettings(
                    new QueueSettings.Start.Earliest(),
                    false,
                    30_000,
                    deliveries,
                    locks,
                    true,
                    order,
                    backoffMs,
                    backoffMs < 0 ? 60_000 : 4 * backoffMs,
                    delayMs,
                    delayHeaders,
                    deadLetters,
                    false,
                    keepsFailed);
        }
    }

    final Settings settings = new Settings();
    final List<QueueStep.Letters> letters = new ArrayList<>();
    final List<QueueStep.Notice> notices = new ArrayList<>();
    final List<QueueStep.Save> saves = new ArrayList<>();
    final List<QueueStep.Dropped> dropped = new ArrayList<>();
    final Deliveries deliveries;
    String user = "User:ada";
    boolean usesOtherConnection;
    LastDeliveryHint hint = LastDeliveryHint.NONE;
    int epoch = 1;
    boolean leads = true;
    boolean hasLease = true;
    boolean trustsClock = true;
    boolean mayRead = true;
    boolean knowsTopic = true;
    long logStart;
    int sessionsMax = 100;
    int sessions;
    long memoryBytes;
    long memoryMax = Long.MAX_VALUE;

    /** A read reaches only the offsets below this. */
    long readsEndAt = Long.MAX_VALUE;

    ShareState stored;

    private final List<Span> log = new ArrayList<>();
    private final Map<Long, ShareResponse> responses = new HashMap<>();
    private final Map<String, Integer> epochs = new HashMap<>();
    private long nowMs;
    private long numbers;

    QueueFixture(QueueLimits limits) {
        deliveries = new Deliveries(this, limits, settings.build(), now());
    }

    private Now now() {
        return new Now(nowMs, WALL_MS + nowMs, trustsClock);
    }

    void set(Consumer<Settings> change) {
        change.accept(settings);
        run(() -> deliveries.configure(settings.build()));
    }

    /** Appends one batch of records without keys. */
    void append(int records) {
        appendKeys(new long[records]);
    }

    void appendKeys(long... keys) {
        for (int index = 0; index < keys.length; index++) {
            log.add(new Span(
                    log.size(), log.size(), index == keys.length - 1, now().wallMs(), keys[index], Span.NO_TIME));
        }
        run(() -> deliveries.onLogChanged(JOBS));
    }

    void appendDelayed(long... afterMs) {
        for (long ms : afterMs) {
            log.add(new Span(log.size(), log.size(), true, now().wallMs(), Span.NO_KEY, now().wallMs() + ms));
        }
        run(() -> deliveries.onLogChanged(JOBS));
    }

    void pass(long ms) {
        long end = nowMs + ms;
        while (nowMs < end) {
            nowMs = Math.min(end, Math.max(nowMs + 1, deliveries.nextTimerMs()));
            run(() -> {});
        }
    }

    /** Sends a ShareFetch with a record limit, which waits for a minute. Returns its ticket. */
    long beginFetch(String member, int maxRecords, Acknowledgement.Batch... acknowledged) {
        return send(
                member,
                new ShareRequest.Fetch(List.of(JOBS), List.of(), maxRecords, 1 << 20, 60_000, false, hint),
                acknowledged);
    }

    /** What a member gets without waiting, such as "0-4#1". */
    String fetch(String member, int maxRecords) {
        long ticket = beginFetch(member, maxRecords);
        run(() -> deliveries.stopWaiting(ticket));
        return delivered(ticket);
    }

    /** Sends a ShareAcknowledge, and returns its ticket. */
    long acknowledge(String member, Acknowledgement.Batch... batches) {
        return send(member, null, batches);
    }

    /** Acknowledges, and commits the save. */
    Errors confirm(String member, Acknowledgement.Batch... batches) {
        long ticket = acknowledge(member, batches);
        commit();
        return acknowledged(ticket);
    }

    long send(String member, ShareRequest.Fetch fetch, Acknowledgement.Batch... batches) {
        return send(member, epochs.merge(member, 0, (last, first) -> last + 1), fetch, batches);
    }

    long send(String member, int sessionEpoch, ShareRequest.Fetch fetch, Acknowledgement.Batch... batches) {
        long ticket = ++numbers;
        Map<TopicIdPartition, List<Acknowledgement.Batch>> all =
                batches.length == 0 ? Map.of() : Map.of(JOBS, List.of(batches));
        run(() -> deliveries.handle(
                ticket,
                new ShareRequest(
                        member,
                        user,
                        usesOtherConnection ? -1 : member.hashCode(),
                        sessionEpoch,
                        fetch,
                        all,
                        true,
                        topic -> mayRead || !knowsTopic)));
        return ticket;
    }

    void disconnect(String member) {
        epochs.remove(member);
        run(() -> deliveries.onDisconnected(member.hashCode(), SessionEnd.BY_MEMBER));
    }

    static Acknowledgement.Batch say(Acknowledgement.Type type, long first, long last) {
        return new Acknowledgement.Batch(first, last, List.of((byte)
                List.of(Acknowledgement.Type.values()).indexOf(type)));
    }

    /** Null while the request waits. */
    ShareResponse response(long ticket) {
        return responses.get(ticket);
    }

    ShareResponse.Partition partition(long ticket) {
        assertThat(responses).as("the answered requests").containsKey(ticket);
        return response(ticket).partitions().getOrDefault(JOBS, ShareResponse.Partition.NOTHING);
    }

    Errors acknowledged(long ticket) {
        return partition(ticket).acknowledged().error();
    }

    String delivered(long ticket) {
        return partition(ticket).delivered().stream()
                .map(range -> range.first() + (range.last() > range.first() ? "-" + range.last() : "") + "#"
                        + range.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    /** Commits saves until none is under way. */
    void commit() {
        while (!saves.isEmpty()) {
            endSave(Errors.NONE);
        }
    }

    void endSave(Errors result) {
        QueueStep.Save save = saves.remove(0);
        stored = result == Errors.NONE ? stored.after(save.state()) : stored;
        run(() -> deliveries.onSaved(save, result));
    }

    /** The broker leads in another epoch, and knows only what is stored. */
    void elect() {
        epoch++;
        run(() -> deliveries.onLogChanged(JOBS));
    }

    ShareStatus.Records records() {
        return deliveries.status(Set.of(JOBS)).get(JOBS).records();
    }

    void run(Runnable event) {
        ArrayDeque<Runnable> events = new ArrayDeque<>(List.of(event));
        deliveries.advanceTime(now());
        while (!events.isEmpty()) {
            events.remove().run();
            QueueStep step = deliveries.step();
            step.opens().forEach(open -> events.add(() -> open(open)));
            step.scans().forEach(scan -> events.add(() -> deliveries.onScanned(scan, scan(scan))));
            step.reads()
                    .forEach(read -> events.add(() ->
                            deliveries.onRead(read, List.of(read(read.parts().get(0))))));
            step.responses()
                    .forEach(response -> assertThat(responses.put(response.ticket(), response))
                            .isNull());
            dropped.addAll(step.dropped());
            saves.addAll(step.saves());
            letters.addAll(step.letters());
            notices.addAll(step.notices());
        }
    }

    private void open(QueueStep.Open open) {
        stored = (stored == null ? ShareState.at(open.offset(), 0) : stored).withToken(++numbers);
        deliveries.onOpened(open, new OpenedShare(Errors.NONE, stored));
    }

    private Scan.Result scan(Scan scan) {
        List<Span> spans = scan.ranges().stream()
                .flatMap(range -> log.subList((int) range.first(), (int) range.last() + 1).stream())
                .toList();
        return new Scan.Result(false, spans, spans.getLast().last() + 1, 0, List.of());
    }

    private Read.Found read(Read.Part part) {
        return new Read.Found(
                false,
                part.ranges().stream()
                        .map(range -> new OffsetRange(range.first(), Math.min(range.last(), readsEndAt - 1)))
                        .filter(range -> range.size() > 0)
                        .toList(),
                List.of());
    }

    @Override
    public LogState log(TopicIdPartition partition) {
        if (!knowsTopic) {
            return LogState.refused(Errors.UNKNOWN_TOPIC_ID);
        }
        if (!partition.equals(JOBS)) {
            return LogState.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return leads
                ? new LogState(Errors.NONE, "jobs", epoch, hasLease, logStart, log.size(), log.size())
                : LogState.refused(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public boolean tryOpenSession() {
        return sessions < sessionsMax && ++sessions > 0;
    }

    @Override
    public void sessionClosed() {
        sessions--;
    }

    @Override
    public boolean hasMemory() {
        return memoryBytes < memoryMax;
    }

    @Override
    public void memoryChanged(long bytes) {
        memoryBytes += bytes;
    }
}
