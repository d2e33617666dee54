package barnabas.it.streams.matrix;

import barnabas.it.streams.matrix.Case.Setting;
import barnabas.it.streams.matrix.Reader.Layout;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The cases that Alpakka Kafka 4.0.2 does not pass, or not always. {@code -Dstreams.cases} runs them nevertheless. */
final class AlpakkaFaults {
    private record Fault(String what, Predicate<Case> where) {}

    private static final List<Fault> ALL = List.of(
            new Fault(
                    "a cancelled partition is emitted anew behind the records in flight, and commits pass them",
                    of -> of.end() == End.PARTITION_SHUTDOWN),
            new Fault(
                    "a failed partition is emitted anew behind the failed record, and may commit before the stream fails",
                    of -> of.reader().layout == Layout.STREAMS
                            && of.reader().promise.commits()
                            && endsWith(of, End.FAILURE, End.PARTITION_ABORT, End.RESTART)),
            new Fault(
                    "a transactional source waits for ever for the commit of records that were dropped or have failed",
                    of -> of.reader().promise == Promise.EXACTLY_ONCE
                            && endsWith(
                                    of,
                                    End.TAKE,
                                    End.CANCELLATION_BEHIND,
                                    End.SWITCH_SHUTDOWN,
                                    End.SWITCH_ABORT,
                                    End.FAILURE,
                                    End.RESTART)),
            new Fault(
                    "a cancelled partition is emitted anew at once, and its commits can overtake those of its predecessor",
                    of -> of.end() == End.PARTITION_TAKE
                            && of.reader().promise.commits()
                            && !(of.work() == Work.BLOCKING && of.way() == Way.COMMITTER_SINK)),
            new Fault(
                    "stop misses the source of a partition that is just starting, so the stream never completes",
                    of -> of.reader().layout != Layout.ONE_SOURCE
                            && of.setting() != Setting.ALONE
                            && endsWith(of, End.STOP, End.DRAIN)),
            new Fault(
                    "if a partition comes back while the stream blocks, its old source takes records and drops them",
                    of -> of.reader().layout == Layout.MERGED
                            && of.setting() == Setting.SECOND_MEMBER
                            && of.work() == Work.BLOCKING),
            new Fault(
                    "the future of committableSink never completes after an abrupt end",
                    of -> (of.way() == Way.COMMITTABLE_SINK || of.way() == Way.COMMITTABLE_SINK_WITH_CONTEXT)
                            && endsWith(of, End.MATERIALIZER, End.SYSTEM)),
            new Fault(
                    "atMostOnceSource emits records twice in a rebalance",
                    of -> of.reader() == Reader.AT_MOST_ONCE && of.setting() == Setting.SECOND_MEMBER));

    private AlpakkaFaults() {}

    static Optional<String> in(Case of) {
        return ALL.stream()
                .filter(fault -> fault.where().test(of))
                .map(Fault::what)
                .findFirst();
    }

    private static boolean endsWith(Case of, End... ends) {
        return List.of(ends).contains(of.end());
    }
}
