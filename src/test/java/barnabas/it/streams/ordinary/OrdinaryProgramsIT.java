package barnabas.it.streams.ordinary;

import barnabas.it.BrokerProcess;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All cases, with short timeouts in place of long waits. Beside other classes, the first cases would exceed them. */
@Tag("cluster")
class OrdinaryProgramsIT {
    /** Enough to overlap the waits. With more, two processors would be too slow for the short timeouts. */
    private static final int AT_ONCE = 12;

    @RegisterExtension
    private static final BrokerProcess shared = broker();

    @RegisterExtension
    private static final BrokerProcess exclusive = broker();

    /** The broker allows short sessions. Its defaults stay the usual ones. */
    private static BrokerProcess broker() {
        return BrokerProcess.create()
                .with("topics.auto-create = false")
                .with("log.flush = os")
                .with("transactions.partitions = 2")
                .with("groups.initial-delay = 0s")
                .with("groups.session-timeout-min = 1s")
                .with("groups.consumer.session-timeout-min = 1s")
                .with("groups.consumer.heartbeat-interval-min = 100ms");
    }

    @TestFactory
    List<DynamicTest> casesThatRunAlone() {
        return SideBySide.start(1, shared, Durations.SHORTENED, List.of(Leaks.class));
    }

    @TestFactory
    Stream<DynamicTest> cases() {
        return Stream.of(
                        SideBySide.start(1, exclusive, Durations.SHORTENED, List.of(Outage.class, WholeBroker.class)),
                        SideBySide.start(
                                AT_ONCE,
                                shared,
                                Durations.SHORTENED,
                                List.of(
                                        Records.class,
                                        LongWork.class,
                                        BlockedThreads.class,
                                        Rebalances.class,
                                        Ends.class,
                                        Extras.class,
                                        StartOffsets.class,
                                        ConfiguredClasses.class)))
                .flatMap(List::stream);
    }
}
