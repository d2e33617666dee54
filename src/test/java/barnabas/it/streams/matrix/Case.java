package barnabas.it.streams.matrix;

import java.util.Random;

/**
 * One program with one end.
 *
 * @param record the end comes when this many records have reached the work
 * @param seed decides the settings that do not name the case
 */
record Case(Setting setting, Input input, Reader reader, Way way, Work work, End end, int record, long seed) {
    /** What happens around the program. */
    enum Setting {
        ALONE,
        /** Another member is there before the program, and stays after its end. */
        SECOND_MEMBER,
        /** One of three brokers is killed, at the end's record or before it. */
        BROKER_KILLED
    }

    /** Also the name of the case's group, and the key of its results. */
    String name() {
        return String.join("-", setting.name(), input.name(), reader.name(), way.name(), work.name(), end.name())
                + "-at-" + record;
    }

    /** A number from 0 to below the bound. It is the same for the same seed, case and purpose. */
    int choose(String purpose, int bound) {
        return new Random(new Random(seed + (name() + purpose).hashCode()).nextLong()).nextInt(bound);
    }

    /**
     * Whether fetches are small and the stream often looks at its mailbox. Otherwise a stream with blocking work notices
     * most ends only after its last record.
     */
    boolean smallSteps() {
        return choose("steps", 3) > 0;
    }
}
