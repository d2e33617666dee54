package barnabas.it.streams.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.streams.matrix.Case.Setting;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** The matrix on one broker. */
class GuaranteeIT {
    private static final int SIDE_BY_SIDE = 32;

    private final BrokerProcess broker = BrokerProcess.create()
            .with("log.flush = os")
            .with("transactions.partitions = 2")
            .with("groups.consumer.heartbeat-interval-of-small-groups = 300ms");
    private Matrix matrix;

    @AfterEach
    void stop() throws Exception {
        try (broker) {
            if (matrix != null) {
                matrix.close();
            }
        }
    }

    @TestFactory
    @Tag("cluster")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> aSampleOfProgramsKeepsTheGuaranteeAtEveryEnd() throws Exception {
        // The cases with a second member wait the longest, so they begin first.
        return run(Stream.of(Cases.withASecondMember(), Cases.alone(), Cases.atEveryRecord()));
    }

    @TestFactory
    @Tag("soak")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> everyProgramKeepsTheGuaranteeAtEveryEnd() throws Exception {
        return run(Stream.of(Cases.all(Setting.SECOND_MEMBER), Cases.all(Setting.ALONE)));
    }

    private Stream<DynamicTest> run(Stream<List<Case>> cases) throws Exception {
        matrix = new Matrix(
                Clients.of(broker.start()), 1, cases.flatMap(List::stream).toList());
        for (Input input : Input.values()) {
            matrix.topics.fill(input, entry -> true);
        }
        matrix.start(SIDE_BY_SIDE, trial -> trial.run(Ending::noDelay)).get();
        return Stream.concat(matrix.verdicts().stream(), secondMembersHaveWorked());
    }

    /** On a busy machine, the first member of some groups reads everything before the second one gets a partition. */
    private Stream<DynamicTest> secondMembersHaveWorked() {
        List<Trial> trials = matrix.trials.stream()
                .filter(trial -> trial.of.setting() == Setting.SECOND_MEMBER)
                .toList();
        long reached = trials.stream().filter(Trial::hasReachedItsEnd).count();
        System.out.println(reached + " of " + trials.size() + " second members have reached their end");
        return trials.isEmpty()
                ? Stream.empty()
                : Stream.of(dynamicTest(
                        "second members reach their ends",
                        () -> assertThat(reached).isPositive()));
    }
}
