package barnabas.it.streams.matrix;

import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import barnabas.it.streams.Library;
import barnabas.it.streams.matrix.Case.Setting;
import barnabas.it.streams.matrix.Checker.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs one case: its program meets the end, and another member reads the rest. The results of all trials are read
 * afterwards, so a trial keeps its checks for {@link #violations}.
 */
final class Trial {
    /** Shorter than a session of 45 s, so that a member which has not left its group is noticed. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(40);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final int SLOW_WORK_MS = 50;
    private static final int SUCCESSORS_MAX = 5;

    /** A {@link State} whose results are those before these offsets. */
    private record Moment(Map<Integer, Long> committed, List<Entry> processed, Map<Integer, Long> resultEnds) {
        State state(List<Topics.Result> results) {
            return new State(
                    committed,
                    processed,
                    results.stream()
                            .filter(result -> result.offset() < resultEnds.getOrDefault(result.partition(), 0L))
                            .map(Topics.Result::entry)
                            .toList());
        }
    }

    final Case of;

    /** What went wrong apart from the guarantee: a future that hangs, a member that stays, a wrong outcome. */
    final List<String> problems = new ArrayList<>();

    private final Topics topics;
    private final Promise promise;
    private final Member.Group group;
    private final List<Entry> processed = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<Checker, List<Topics.Result>>> checks = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private volatile Map<Integer, Long> committedByThePredecessor = Map.of();
    private volatile boolean slow = true;
    private boolean reached;

    Trial(Case of, Topics topics, String bootstrap, ActorSystem system) {
        this.of = of;
        this.topics = topics;
        this.promise = of.reader().promise;
        this.group = new Member.Group(of, bootstrap, system, processed::add, this::stored);
    }

    /** @param delay holds up the work of the program that meets the end, as for {@link Ending} */
    void run(IntFunction<CompletableFuture<?>> delay) {
        try {
            if (of.setting() == Setting.SECOND_MEMBER) {
                besideAnotherMember(delay);
            } else {
                beforeASuccessor(delay);
            }
        } catch (Exception e) {
            problems.add(e.toString());
            members.forEach(Member::drain);
        } finally {
            members.forEach(Member::endTheSystem);
        }
    }

    /** Whether the program has got as many records as its end needs. */
    boolean hasReachedItsEnd() {
        return reached;
    }

    List<Checker.Violation> violations(List<Topics.Result> results) {
        Checker checker = new Checker(promise, of.way().writes(), of.input().entries());
        checks.forEach(check -> check.accept(checker, results));
        return checker.violations();
    }

    private void beforeASuccessor(IntFunction<CompletableFuture<?>> delay) throws Exception {
        meetTheEnd(start(of.end(), delay, of.name()));
        awaitEmptyGroup();
        committedByThePredecessor = observe().committed();
        Map<Integer, Long> start = promise == Promise.FROM_STORED_OFFSETS ? stored() : committedByThePredecessor;
        // With the same transactional id, the successor aborts what its predecessor has left open.
        Member successor = finish(start(null, Ending::noDelay, of.name()));
        if (of.setting() == Setting.ALONE) {
            checks.add((checker, results) -> checker.resumed(start, successor.processed));
        }
    }

    private void besideAnotherMember(IntFunction<CompletableFuture<?>> delay) throws Exception {
        int millis = of.work() == Work.BLOCKING ? SLOW_WORK_MS : SLOW_WORK_MS * Ending.IN_FLIGHT;
        int streams = of.reader().layout == Reader.Layout.ONE_SOURCE
                ? 1
                : of.input().ends().size();
        Member resident = start(null, number -> Ending.after(slow ? millis * streams : 0), of.name());
        waitUntil(() -> "the first member gets no record", () -> !processed.isEmpty() || resident.result.isDone());
        meetTheEnd(start(of.end(), delay, of.name() + "-second"));
        slow = false;
        finish(resident);
    }

    private Member start(End end, IntFunction<CompletableFuture<?>> delay, String transactionalId) {
        Member member = new Member(group, end, delay);
        members.add(member);
        return member.start(transactionalId);
    }

    private void meetTheEnd(Member member) throws Exception {
        Callable<Boolean> endsByItself =
                () -> member.hasReachedItsEnd() && !of.end().goesOn();
        waitUntil(
                () -> "the program stalls after " + positions(member.processed),
                () -> member.result.isDone() || endsByItself.call() || nothingIsLeftFor(member));
        reached = member.hasReachedItsEnd();
        if (!member.result.isDone() && !endsByItself.call()) {
            member.drain();
        }
        awaitEnd(member, of.end());
        if (reached && !mayFail()) {
            expect(of.end().outcome, member);
        }
    }

    private boolean nothingIsLeftFor(Member member) throws Exception {
        boolean mayHaveLostRecords =
                promise == Promise.AT_MOST_ONCE && (member.hasReachedItsEnd() || of.setting() != Setting.ALONE);
        return mayHaveLostRecords ? allIsCommitted() : hasTheLastRecords(processed);
    }

    /** Lets a member read the rest, and drains it. Returns it, or the member that has replaced it after a failure. */
    private Member finish(Member first) throws Exception {
        Member member = first;
        while (!readsTheRest(member) && mayFail() && members.size() <= SUCCESSORS_MAX) {
            awaitEnd(member, null);
            member = start(null, Ending::noDelay, of.name());
        }
        member.drain();
        Moment last = awaitEnd(member, null);
        if (!mayFail()) {
            expect(End.Outcome.SUCCESS, member);
        }
        checks.add((checker, results) -> checker.finished(last.state(results)));
        // No result may come after the last look either.
        checks.add((checker, results) -> checker.ended(new State(
                last.committed(),
                processed,
                results.stream().map(Topics.Result::entry).toList())));
        awaitEmptyGroup();
        return member;
    }

    private boolean readsTheRest(Member member) {
        waitUntil(
                () -> "the last member stalls after " + positions(member.processed),
                () -> member.result.isDone()
                        || switch (promise) {
                            case FROM_THE_START -> hasTheLastRecords(member.processed);
                            case FROM_STORED_OFFSETS -> hasTheLastRecords(processed);
                            default ->
                                (promise == Promise.AT_MOST_ONCE || hasTheLastRecords(processed)) && allIsCommitted();
                        });
        return !member.result.isCompletedExceptionally();
    }

    /** Alpakka Kafka fails a stream whose commit meets a rebalance. */
    private boolean mayFail() {
        return of.setting() == Setting.BROKER_KILLED || (of.setting() == Setting.SECOND_MEMBER && Library.isAlpakka());
    }

    private Moment awaitEnd(Member member, End end) throws Exception {
        waitUntil(
                () -> "these futures hang: " + member.pending(),
                () -> member.pending().isEmpty());
        Moment moment = observe();
        // A sink behind a cancelled flow knows nothing of what the flow holds.
        if (end != End.CANCELLATION_BEHIND) {
            member.runs().stream()
                    .filter(run -> !run.result().isCompletedExceptionally())
                    .forEach(run -> checkSuccess(run.accepted(), end, moment));
        }
        return moment;
    }

    private void checkSuccess(List<Entry> accepted, End end, Moment moment) {
        // The offsets of a partition that a source has lost are not committed, and neither is their transaction.
        boolean keptItsPartitions = of.setting() == Setting.ALONE && end != End.RESTART_OF_THE_SOURCE;
        if (keptItsPartitions || promise != Promise.EXACTLY_ONCE) {
            checks.add((checker, results) ->
                    checker.reportedWritten(accepted, moment.state(results).written()));
        }
        // A transaction's offsets become visible a moment after its commit.
        if (keptItsPartitions && promise.commits() && promise != Promise.EXACTLY_ONCE) {
            checks.add((checker, results) -> checker.reportedCommitted(accepted, moment.committed()));
        }
    }

    private void expect(End.Outcome outcome, Member member) {
        Throwable failure = member.result.handle((done, thrown) -> thrown).join();

        // A producer passes a failure on behind its results. Their commit may come too late, and fail the stream first.
        boolean mayBeMasked = promise == Promise.AT_LEAST_ONCE && of.way().writes();
        boolean asExpected = switch (outcome) {
            case SUCCESS -> failure == null;
            case FAILURE -> Ending.isPlanned(failure) || (failure != null && mayBeMasked);
            case ANY -> true;
        };
        if (!asExpected) {
            problems.add("member " + members.indexOf(member) + " should end with " + outcome + ", but its failure is "
                    + failure);
        }
    }

    private Moment observe() throws Exception {
        Map<Integer, OffsetAndMetadata> offsets = promise.commits() ? topics.committed(of) : Map.of();
        Moment moment = new Moment(
                offsets(offsets), List.copyOf(processed), of.way().writes() ? topics.resultEnds() : Map.of());
        checks.add((checker, results) -> checker.ended(moment.state(results)));
        if (of.reader() == Reader.WITH_METADATA || of.reader() == Reader.WITH_METADATA_MERGED) {
            offsets.forEach((partition, next) -> {
                if (!processed.contains(new Entry(partition, next.offset() - 1, next.metadata()))) {
                    problems.add("partition " + partition + " has the metadata of another record: " + next);
                }
            });
        }
        return moment;
    }

    /** A plain source's application stores what it has processed. The other one knows only its first partition. */
    private Map<Integer, Long> stored() {
        if (promise.commits()) {
            Long first = committedByThePredecessor.get(0);
            return first == null ? Map.of() : Map.of(0, first);
        }
        return processed.stream().collect(Collectors.toMap(Entry::partition, entry -> entry.offset() + 1, Math::max));
    }

    private boolean hasTheLastRecords(List<Entry> entries) {
        Map<Integer, Long> ends = new HashMap<>(of.input().ends());
        entries.forEach(entry -> ends.remove(entry.partition(), entry.offset() + 1));
        return ends.isEmpty();
    }

    private boolean allIsCommitted() throws Exception {
        return offsets(topics.committed(of))
                .entrySet()
                .containsAll(of.input().ends().entrySet());
    }

    private static Map<Integer, Long> offsets(Map<Integer, OffsetAndMetadata> committed) {
        return committed.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().offset()));
    }

    private void awaitEmptyGroup() {
        waitUntil(() -> "a member stays in the group", () -> !topics.hasMembers(of));
    }

    private static List<String> positions(List<Entry> entries) {
        return entries.stream().map(Entry::position).toList();
    }

    private void waitUntil(Supplier<String> otherwise, Callable<Boolean> condition) {
        try {
            await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollInterval(POLL)
                    .atMost(WAIT_MAX)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            lookOnceMore();
            throw new IllegalStateException(otherwise.get(), e);
        }
    }

    /** A stall can be the result of an anomaly. */
    private void lookOnceMore() {
        try {
            observe();
        } catch (Exception e) {
            problems.add(e.toString());
        }
    }
}
