package barnabas.bench;

import barnabas.bench.figures.Contender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/**
 * The options of the comparison, from system properties.
 *
 * @param rows {@code row}: the rows to measure, see {@link Rows#named}. By default, the {@link PublishedRows}
 * @param pairs {@code pairs}: the number of turns of each contender
 * @param load {@code seconds}: the approximate duration of the load in a turn
 * @param warm {@code warm}: how long brokers get the load of a row before its first turn, for each broker of a cluster:
 *     with three brokers, three times as long
 * @param quiet {@code quiet}: how many seconds each turn waits at most until the machine is quiet; 0 does not wait
 * @param contenders {@code contenders}: the contenders to measure. Fewer are enough for a quick look at a change, but a
 *     ratio needs Apache Kafka
 * @param results {@code bench.results}: the folder of the trials and the report
 */
record Options(
        String rows,
        int pairs,
        Duration load,
        Duration warm,
        Duration quiet,
        List<Contender> contenders,
        Path results) {
    private static final String USUAL_CONTENDERS = "BARNABAS,KAFKA,KAFKA_TUNED";

    Options {
        if (pairs < 1 || load.isNegative() || load.isZero() || warm.isNegative() || quiet.isNegative()) {
            throw new IllegalArgumentException(
                    "pairs=" + pairs + " seconds=" + load + " warm=" + warm + " quiet=" + quiet);
        }
    }

    static Options of(Properties properties) {
        return new Options(
                properties.getProperty("row", PublishedRows.SELECTOR),
                Integer.parseInt(properties.getProperty("pairs", "5")),
                Duration.ofSeconds(
                        Long.parseLong(properties.getProperty("seconds", Long.toString(Bout.USUAL.toSeconds())))),
                Duration.ofSeconds(Long.parseLong(properties.getProperty("warm", "60"))),
                Duration.ofSeconds(Long.parseLong(properties.getProperty("quiet", "60"))),
                Arrays.stream(properties
                                .getProperty("contenders", USUAL_CONTENDERS)
                                .split(","))
                        .map(String::trim)
                        .map(Contender::valueOf)
                        .toList(),
                Path.of(properties.getProperty("bench.results", "target/comparison")));
    }

    boolean publishes() {
        return rows.equals(PublishedRows.SELECTOR);
    }

    /** The properties that affect the figures, as they stand in a command. */
    String asArguments() {
        return "-Dseconds=" + load.toSeconds() + " -Dwarm=" + warm.toSeconds() + " -Dquiet=" + quiet.toSeconds();
    }
}
