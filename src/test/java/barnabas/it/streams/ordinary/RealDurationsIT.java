package barnabas.it.streams.ordinary;

import barnabas.it.BrokerProcess;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cases that outlast a timeout, with the default timeouts of client and broker. */
@Tag("system")
class RealDurationsIT {
    @RegisterExtension
    private static final BrokerProcess shared = BrokerProcess.create().with("topics.auto-create = false");

    @RegisterExtension
    private static final BrokerProcess exclusive = BrokerProcess.create();

    @TestFactory
    Stream<DynamicTest> cases() {
        return Stream.of(
                        SideBySide.start(1, exclusive, Durations.REAL, List.of(Outage.class)),
                        SideBySide.start(10, shared, Durations.REAL, List.of(LongWork.class)))
                .flatMap(List::stream);
    }
}
