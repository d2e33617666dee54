package barnabas;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code src/test/run-all} reads the reports of test classes, and which classes it may repeat. */
class ReportsTest {
    private static final String CLASS = "barnabas.it.SomeIT";
    private static final String PASSED =
            "Tests run: 3, Failures: 0, Errors: 0, Skipped: 1, Time elapsed: 12.5 s -- in " + CLASS + "\n";
    private static final String FAILED =
            "Tests run: 3, Failures: 1, Errors: 1, Skipped: 0, Time elapsed: 70.1 s <<< FAILURE! -- in " + CLASS + "\n";
    private static final String TIMEOUT = """
            barnabas.it.SomeIT.waits -- Time elapsed: 60.1 s <<< FAILURE!
            java.lang.AssertionError: the clients do not continue
            \tat barnabas.it.SomeIT.waits(SomeIT.java:20)
            Caused by: org.awaitility.core.ConditionTimeoutException: not within 1 minute
            """;
    private static final String SLOW_START = """
            barnabas.it.SomeIT -- Time elapsed: 60.1 s <<< ERROR!
            java.lang.IllegalStateException:\s
            A broker did not start within 60 s. Its log broker.log ends with:
            Caused by: a line of that log
            """;
    private static final String WRONG = """
            barnabas.it.SomeIT.reads -- Time elapsed: 0.1 s <<< FAILURE!
            org.opentest4j.AssertionFailedError: expected no java.util.concurrent.TimeoutException
            """;

    private record Result(int exitCode, String output) {}

    @TempDir
    private Path folder;

    private Result call(String function, String report, String output) throws Exception {
        Files.writeString(folder.resolve(CLASS + ".txt"), report);
        Files.writeString(folder.resolve(CLASS + "-output.txt"), output);
        Process bash = new ProcessBuilder(
                        "bash", "-c", "source src/test/reports.sh && " + function, "bash", folder.toString(), CLASS)
                .redirectErrorStream(true)
                .start();
        String printed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(bash.waitFor(), printed);
    }

    private boolean mayBeRepeated(String report, String output) throws Exception {
        return call("has_only_started_slowly \"$@\"", report, output).exitCode() == 0;
    }

    @Test
    void aClassWhoseBrokersDidNotStartInTimeMayBeRepeated() throws Exception {
        assertThat(mayBeRepeated(FAILED + SLOW_START, "")).isTrue();
        assertThat(mayBeRepeated(PASSED, "")).isFalse();
    }

    @Test
    void aClassWithAWrongResultIsNotRepeated() throws Exception {
        assertThat(mayBeRepeated(FAILED + SLOW_START + WRONG, "")).isFalse();
    }

    /** Awaitility reports a wrong result in this way. */
    @Test
    void aClassWithAnotherTimeoutIsNotRepeated() throws Exception {
        assertThat(mayBeRepeated(FAILED + TIMEOUT, "")).isFalse();
    }

    @Test
    void aClassThatWasLeftOutIsNamedAndDoesNotCountAsPassed() throws Exception {
        Files.writeString(folder.resolve("left-out"), CLASS + "\n");

        assertThat(call("print_results cluster \"$1\"", PASSED, "").output())
                .contains("0 classes passed, 0 failed", "LEFT OUT", "  it.SomeIT");
    }

    @Test
    void aClassWhoseCheckerHasFoundAnAnomalyIsNotRepeated() throws Exception {
        assertThat(mayBeRepeated(FAILED + SLOW_START, "faults.seed=1\nANOMALY anomalies={LOST_WRITE=1}\n"))
                .isFalse();
    }

    @Test
    void eachClassIsPrintedWithItsResultAndTime() throws Exception {
        Result passed = call("print_results cluster \"$1\"", PASSED, "Processor time: 7 s\n");
        assertThat(passed.output())
                .contains("cluster   passed    12 s  it.SomeIT (3 tests, 1 skipped, 7 s of processor time)");
        assertThat(passed.exitCode()).isZero();
        Result failed = call("print_results cluster \"$1\"", FAILED + WRONG, "");
        assertThat(failed.output()).contains("cluster   FAILED    70 s  it.SomeIT (3 tests)");
        assertThat(failed.exitCode()).isOne();
    }
}
