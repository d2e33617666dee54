package barnabas.bench.load;

import java.util.List;

/**
 * The parameters of a {@link SendersProgram}.
 *
 * @param senders how many producers or connections send at the same time
 * @param warmUpSeconds the duration of the warm-up, which does not count for the speed
 */
public record SendersPlan(
        String bootstrap, String topic, int partitions, int senders, int recordBytes, int warmUpSeconds, int seconds) {
    /** The arguments for a program. */
    public List<String> arguments() {
        return List.of(
                bootstrap,
                topic,
                Integer.toString(partitions),
                Integer.toString(senders),
                Integer.toString(recordBytes),
                Integer.toString(warmUpSeconds),
                Integer.toString(seconds));
    }

    static SendersPlan of(String[] arguments) {
        return new SendersPlan(
                arguments[0],
                arguments[1],
                Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]),
                Integer.parseInt(arguments[5]),
                Integer.parseInt(arguments[6]));
    }
}
