package barnabas.cli.bench;

import barnabas.cli.common.CommandFailure;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The topic and the limits of a benchmark. Part of every bench command. */
final class BenchOptions {
    private static final long RECORDS_MAX = 1_000_000_000;
    private static final int SECONDS_MAX = 24 * 60 * 60;

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic, which must exist")
    private String topic = "";

    @Option(
            names = "--records",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "End after N records, 1 to 1000000000. Default: 1000000")
    private long records;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "30",
            description = "End after N seconds, 1 to 86400, if that is earlier. Default: 30")
    private int seconds;

    String topic() {
        return topic;
    }

    long records() {
        return records;
    }

    long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    int seconds() {
        return seconds;
    }

    /** @throws CommandFailure (usage) if an option is out of range */
    void check() {
        requireWithin("--records", records, 1, RECORDS_MAX);
        requireWithin("--seconds", seconds, 1, SECONDS_MAX);
    }

    /** @throws CommandFailure (usage) if the value is out of range */
    static void requireWithin(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw CommandFailure.usage(option + " " + value + " is out of range: give " + min + " to " + max + ".");
        }
    }
}
