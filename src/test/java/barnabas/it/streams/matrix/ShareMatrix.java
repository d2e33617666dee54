package barnabas.it.streams.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import barnabas.it.Clients;
import barnabas.it.Jobs;
import barnabas.it.streams.matrix.Case.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.DynamicTest;

/** The share source with each way to acknowledge, each kind of work, and each end. Alpakka Kafka has no such source. */
public final class ShareMatrix {
    private static final int SIDE_BY_SIDE = 24;

    private ShareMatrix() {}

    /** Runs all cases, and returns their verdicts. */
    public static Stream<DynamicTest> run(Clients clients) throws Exception {
        try (Matrix matrix = new Matrix(clients, 1, List.of());
                Admin admin = clients.admin()) {
            matrix.topics.fill(Input.SHORT, entry -> true);
            List<ShareTrial> trials = cases().stream()
                    .map(of -> new ShareTrial(of, clients.bootstrap(), admin, matrix.system))
                    .toList();
            // A lock lasts longer than a trial waits, so a record that was not released is noticed.
            Jobs.configure(admin, trials.stream().map(trial -> trial.name).toList(), Map.of(Jobs.LOCK_MS, "60000"));
            ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
            List<Future<?>> runs = trials.stream()
                    .<Future<?>>map(trial -> threads.submit(trial::run))
                    .toList();
            threads.shutdown();
            for (Future<?> run : runs) {
                run.get();
            }
            return trials.stream()
                    .map(trial -> dynamicTest(
                            trial.name,
                            () -> assertThat(trial.problems)
                                    .as("-Dstreams.seed=" + Cases.SEED + " -Dstreams.cases=" + trial.name)
                                    .isEmpty()));
        }
    }

    /** The ends are those of any source whose stream commits each record, or does not wait for that. */
    private static List<Case> cases() {
        Random random = new Random(Cases.SEED);
        int records = Input.SHORT.entries().size();
        List<Case> cases = new ArrayList<>();
        for (Way way : List.of(Way.COMMIT_EACH, Way.IGNORE)) {
            for (Work work : Work.values()) {
                for (End end : End.values()) {
                    int record = end == End.COMPLETION ? records : 1 + random.nextInt(records);
                    Case of = new Case(
                            Setting.ALONE, Input.SHORT, Reader.COMMITTABLE, way, work, end, record, Cases.SEED);
                    if (end.fits(of.reader(), way) && Cases.isSelected(ShareTrial.name(of))) {
                        cases.add(of);
                    }
                }
            }
        }
        return cases;
    }
}
